package io.osmia.shell.internal.cluster;

import io.osmia.client.OptimisticUpdate;
import io.osmia.model.UnlockKey;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.GetUnlockKeyRequest;
import io.osmia.wire.swarmkit.KeyRotation;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.util.Optional;
import java.util.function.Consumer;

/** Operations on the cluster object that several commands share. */
public final class Clusters {

    /** The name of every cluster (rule 1.8.1). */
    public static final String NAME = "default";

    private Clusters() {}

    /** Changes the spec, rotates the requested keys, and returns the cluster's id. */
    public static String update(NodeConnection session, String given, Consumer<ClusterSpec.Builder> change,
            KeyRotation rotation) {
        return OptimisticUpdate.of(() -> {
            Cluster found = session.client().clusters().get(given);
            ClusterSpec.Builder spec = found.getSpec().toBuilder();
            change.accept(spec);
            if (spec.build().equals(found.getSpec()) && rotation.equals(KeyRotation.getDefaultInstance())) {
                throw Failure.refused("no changes detected");
            }
            session.control()
                    .updateCluster(UpdateClusterRequest.newBuilder()
                            .setClusterId(found.getId())
                            .setClusterVersion(found.getMeta().getVersion())
                            .setSpec(spec)
                            .setRotation(rotation)
                            .build());
            return found.getId();
        });
    }

    /** Rotates keys without changing the spec. */
    static void rotate(NodeConnection session, KeyRotation rotation) {
        update(session, NAME, spec -> {}, rotation);
    }

    /** The unlock key in its printed form; empty when the managers are not locked. */
    static Optional<String> unlockKey(NodeConnection session) {
        byte[] key = session.upToDateCa()
                .getUnlockKey(GetUnlockKeyRequest.getDefaultInstance())
                .getUnlockKey()
                .toByteArray();
        return key.length == 0 ? Optional.empty() : Optional.of(UnlockKey.format(key));
    }

    static void printUnlockKey(NodeConnection session, String key) {
        session.out().println("""
                To unlock a manager when it starts, give it this key:

                    %s

                as 'osmia node --unlock-key @FILE' or in the variable OSMIA_UNLOCK_KEY.
                Keep it somewhere else, such as in a password manager: without it, no manager
                that was stopped can start again.""".formatted(key));
    }
}
