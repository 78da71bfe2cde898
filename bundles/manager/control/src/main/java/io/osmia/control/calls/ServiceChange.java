package io.osmia.control.calls;

import com.google.protobuf.Timestamp;
import io.osmia.control.Refusal;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks updates and rollbacks of a service, and computes the result of a rollback (rules 1.1.6 and 1.4.18). */
final class ServiceChange {

    private ServiceChange() {}

    /** Why the spec cannot replace the stored spec. */
    static Optional<Refusal> objection(View view, ServiceSpec stored, ServiceSpec spec) {
        if (!stored.getNetworksList().equals(spec.getNetworksList())
                && stored.getTask().getNetworksList().equals(spec.getTask().getNetworksList())) {
            return Optional.of(Refusal.unimplemented("networks must be migrated to TaskSpec before being changed"));
        }
        Optional<Refusal> missing = ServicePayloads.missing(view, spec);
        if (missing.isPresent()) {
            return missing;
        }
        if (stored.getModeCase() != spec.getModeCase()) {
            return Optional.of(Refusal.unimplemented("service mode change is not allowed"));
        }
        if (!stored.getAnnotations().getName().equals(spec.getAnnotations().getName())) {
            return Optional.of(Refusal.unimplemented("renaming services is not supported"));
        }
        return Optional.empty();
    }

    /**
     * An engine ignores the driver and the options of a mount whose volume exists. A mount without any takes the volume as it is, so the
     * previous spec may still have those of the volume.
     */
    static Optional<Refusal> otherVolumeOptions(Service stored, ServiceSpec spec) {
        Map<String, Driver> known = volumeDrivers(stored.getSpec());
        volumeDrivers(stored.getPreviousSpec())
                .forEach((name, earlier) -> known.replace(name, Driver.getDefaultInstance(), earlier));
        return volumeDrivers(spec).entrySet().stream()
                .filter(volume -> !volume.getValue().equals(Driver.getDefaultInstance())
                        && !volume.getValue().equals(known.getOrDefault(volume.getKey(), volume.getValue())))
                .findFirst().map(volume -> Refusal.precondition("volume " + volume.getKey()
                        + " would keep its previous driver and options on the nodes that have it; give the volume a new name"));
    }

    private static Map<String, Driver> volumeDrivers(ServiceSpec spec) {
        Map<String, Driver> drivers = new TreeMap<>();
        for (Mount mount : spec.getTask().getContainer().getMountsList()) {
            Driver driver = mount.getVolumeOptions().getDriverConfig();
            if (mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty()) {
                drivers.put(mount.getSource(),
                        driver.getName().equals("local") ? driver.toBuilder().clearName().build() : driver);
            }
        }
        return drivers;
    }

    /** Why the service cannot be rolled back. */
    static Optional<Refusal> objectionToRollback(Service stored) {
        return stored.hasPreviousSpec()
                ? Optional.empty()
                : Optional.of(
                        Refusal.precondition("service " + stored.getId() + " does not have a previous spec"));
    }

    /** The service with its current and previous spec swapped. */
    static Service rolledBack(Service stored, Timestamp now) {
        Service.Builder changed = withFormer(stored)
                .setSpec(stored.getPreviousSpec())
                .clearSpecVersion()
                .setUpdateStatus(UpdateStatus.newBuilder()
                        .setState(UpdateState.ROLLBACK_STARTED)
                        .setMessage("manually requested rollback")
                        .setStartedAt(now));
        if (stored.hasPreviousSpecVersion()) {
            changed.setSpecVersion(stored.getPreviousSpecVersion());
        }
        return changed.build();
    }

    private static Service.Builder withFormer(Service stored) {
        Service.Builder changed = stored.toBuilder().setPreviousSpec(stored.getSpec()).clearPreviousSpecVersion();
        if (stored.hasSpecVersion()) {
            changed.setPreviousSpecVersion(stored.getSpecVersion());
        }
        return changed;
    }
}
