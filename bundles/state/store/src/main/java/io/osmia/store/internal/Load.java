package io.osmia.store.internal;

import com.google.protobuf.Message;
import io.osmia.wire.HeapSize;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;

/**
 * The resources that objects need on a manager, as far as users determine them. Tasks are counted at their services, by
 * the requested number: so the tasks that the cluster creates later are never refused.
 *
 * @param bytes memory, without tasks
 * @param replicas requested replicas of all services
 * @param replicaBytes size of the data that these replicas copy from their services, in the log and on the wire
 * @param globals number of services with a task on each node
 * @param globalBytes size of the data that these tasks copy from their services, per node
 */
record Load(long bytes, long replicas, long replicaBytes, long globals, long globalBytes) {

    static final Load NONE = new Load(0, 0, 0, 0, 0);

    /** Memory overhead of an object in bytes. */
    private static final int OBJECT = 512;

    /** A part of at most this length counts by its length; so does one whose heap exceeds it by at most the usual overhead. */
    private static final int SHORT = 512;
    private static final int USUAL_OVERHEAD = 4 << 10;

    /** Cap for a number of replicas: above any limit, but small enough that sums do not overflow. */
    private static final long MOST = 1L << 36;

    static Load of(Message object) {
        return switch (object) {
            case Task task -> NONE;
            case Cluster cluster -> NONE;
            case Node node -> only(node.getSpec().getSerializedSize());
            case Service service -> of(service.getSpec());
            case Secret secret -> only(OBJECT + secret.getSerializedSize() + excess(secret.getSpec().getAnnotations()));
            case Config config -> only(OBJECT + config.getSerializedSize() + excess(config.getSpec().getAnnotations()));
            default -> only(OBJECT + size(object));
        };
    }

    private static long size(Message part) {
        return part.getSerializedSize() + excess(part);
    }

    /** Many short labels or arguments take twenty times their length in the heap. */
    private static long excess(Message part) {
        int length = part.getSerializedSize();
        return length <= SHORT ? 0 : Math.max(0, HeapSize.of(part) - length - USUAL_OVERHEAD);
    }

    private static Load only(long bytes) {
        return new Load(bytes, 0, 0, 0, 0);
    }

    private static Load of(ServiceSpec spec) {
        // the former spec is stored too
        long bytes = OBJECT + 2 * size(spec);
        long repeated = (long) spec.getTask().getSerializedSize()
                + spec.getAnnotations().getSerializedSize()
                + spec.getEndpoint().getSerializedSize();
        return switch (spec.getModeCase()) {
            case REPLICATED -> replicated(bytes, spec.getReplicated().getReplicas(), repeated);
            case REPLICATED_JOB -> replicated(bytes, spec.getReplicatedJob().getTotalCompletions(), repeated);
            case GLOBAL, GLOBAL_JOB -> new Load(bytes, 0, 0, 1, repeated);
            case MODE_NOT_SET -> only(bytes);
        };
    }

    private static Load replicated(long bytes, long wanted, long repeated) {
        // the protocol field is unsigned
        long replicas = wanted < 0 ? MOST : Math.min(wanted, MOST);
        return new Load(bytes, replicas, replicas * repeated, 0, 0);
    }

    Load plus(Load other) {
        return other == NONE
                ? this
                : new Load(
                        bytes + other.bytes,
                        replicas + other.replicas,
                        replicaBytes + other.replicaBytes,
                        globals + other.globals,
                        globalBytes + other.globalBytes);
    }

    Load minus(Load other) {
        return other == NONE
                ? this
                : new Load(
                        bytes - other.bytes,
                        replicas - other.replicas,
                        replicaBytes - other.replicaBytes,
                        globals - other.globals,
                        globalBytes - other.globalBytes);
    }
}
