package io.osmia.csi;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.csi.ControllerGrpc;
import io.osmia.wire.csi.ControllerGrpc.ControllerBlockingStub;
import io.osmia.wire.csi.GetPluginCapabilitiesRequest;
import io.osmia.wire.csi.IdentityGrpc;
import io.osmia.wire.csi.IdentityGrpc.IdentityBlockingStub;
import io.osmia.wire.csi.NodeGetInfoRequest;
import io.osmia.wire.csi.NodeGetInfoResponse;
import io.osmia.wire.csi.NodeGrpc;
import io.osmia.wire.csi.NodeGrpc.NodeBlockingStub;
import io.osmia.wire.csi.PluginCapability;
import io.osmia.wire.csi.ProbeRequest;
import io.osmia.wire.csi.ProbeResponse;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A connection to one storage driver. Calls block for a limited time (rule 9.7.3). */
public final class StorageDriver implements AutoCloseable {

    /** Time limit for questions about the driver itself. */
    private static final long QUERY_SECONDS = 15;
    /** Time limit for work on volumes. Attaching a cloud disk or formatting it takes minutes, and a deadline cancels it. */
    private static final long WORK_SECONDS = 300;

    private final String name;
    private final ManagedChannel channel;

    StorageDriver(String name, ManagedChannel channel) {
        this.name = name;
        this.channel = channel;
    }

    public String name() {
        return name;
    }

    /**
     * Does not wait until the driver is ready.
     *
     * @throws DriverException also when it is not ready yet (rule 9.7.2)
     */
    public void checkReady() throws DriverException {
        probe(identity());
    }

    /**
     * The services that the driver offers.
     *
     * @throws DriverException as {@link #checkReady}
     */
    public Set<PluginCapability.Service.Type> services() throws DriverException {
        IdentityBlockingStub identity = identity();
        probe(identity);
        return ask(() -> identity.getPluginCapabilities(GetPluginCapabilitiesRequest.getDefaultInstance()))
                .getCapabilitiesList()
                .stream()
                .map(capability -> capability.getService().getType())
                .collect(Collectors.toUnmodifiableSet());
    }

    private IdentityBlockingStub identity() {
        return IdentityGrpc.newBlockingStub(channel).withDeadlineAfter(QUERY_SECONDS, TimeUnit.SECONDS);
    }

    private void probe(IdentityBlockingStub identity) throws DriverException {
        ProbeResponse probe = ask(() -> identity.probe(ProbeRequest.getDefaultInstance()));
        if (probe.hasReady() && !probe.getReady().getValue()) {
            throw new DriverException(Status.Code.UNAVAILABLE, "driver " + name + ": plugin not ready");
        }
    }

    /** A call of the service that makes volumes. */
    public <T> T controller(Function<ControllerBlockingStub, T> call) throws DriverException {
        return ask(() -> call.apply(
                ControllerGrpc.newBlockingStub(channel).withDeadlineAfter(WORK_SECONDS, TimeUnit.SECONDS)));
    }

    /** A call of the service that mounts volumes on this machine. */
    public <T> T node(Function<NodeBlockingStub, T> call) throws DriverException {
        return ask(() -> call.apply(
                NodeGrpc.newBlockingStub(channel).withDeadlineAfter(WORK_SECONDS, TimeUnit.SECONDS)));
    }

    /** The driver's id and topology of this machine. */
    public NodeGetInfoResponse nodeInfo() throws DriverException {
        return node(calls -> calls.withDeadlineAfter(QUERY_SECONDS, TimeUnit.SECONDS)
                .nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
    }

    private <T> T ask(Supplier<T> call) throws DriverException {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            String text = status.getDescription() == null ? status.getCode().name() : status.getDescription();
            DriverException failure = new DriverException(status.getCode(), "driver " + name + ": " + text);
            failure.initCause(e);
            throw failure;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
