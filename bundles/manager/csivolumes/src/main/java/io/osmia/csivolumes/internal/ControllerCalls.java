package io.osmia.csivolumes.internal;

import io.grpc.Status;
import io.osmia.csi.CsiConversions;
import io.osmia.csi.DriverException;
import io.osmia.csi.StorageDriver;
import io.osmia.csi.StorageDrivers;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.csi.CapacityRange;
import io.osmia.wire.csi.ControllerGetCapabilitiesRequest;
import io.osmia.wire.csi.ControllerPublishVolumeRequest;
import io.osmia.wire.csi.ControllerServiceCapability.RPC;
import io.osmia.wire.csi.ControllerUnpublishVolumeRequest;
import io.osmia.wire.csi.CreateVolumeRequest;
import io.osmia.wire.csi.DeleteVolumeRequest;
import io.osmia.wire.csi.PluginCapability.Service;
import io.osmia.wire.csi.TopologyRequirement;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeInfo;
import io.osmia.wire.swarmkit.VolumeSecret;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Calls the controller service of a volume's driver (rule 9.7.4). All calls are idempotent, so a former leader may have
 * made them already. An operation that the driver does not offer succeeds at once.
 */
final class ControllerCalls {

    private final StorageDrivers drivers;

    ControllerCalls(StorageDrivers drivers) {
        this.drivers = drivers;
    }

    /**
     * Blocks until the driver has answered.
     *
     * @return the transaction that stores the result
     */
    Consumer<Tx> meet(View view, Volume volume, DriverOperation need) throws DriverException {
        try (StorageDriver driver = drivers.connect(volume.getSpec().getDriver().getName())) {
            Set<Service.Type> services = driver.services();
            Set<RPC.Type> abilities =
                    services.contains(Service.Type.CONTROLLER_SERVICE) ? abilities(driver) : Set.of();
            boolean makes = abilities.contains(RPC.Type.CREATE_DELETE_VOLUME);
            boolean publishes = abilities.contains(RPC.Type.PUBLISH_UNPUBLISH_VOLUME);
            Map<String, String> secrets = secrets(view, volume);
            return switch (need) {
                case DriverOperation.Create() -> create(driver, volume, makes, services, secrets);
                case DriverOperation.Delete() -> {
                    if (makes && !DriverNames.isAdopted(volume)) {
                        delete(driver, volume, secrets);
                    }
                    yield tx -> VolumeEdits.deleted(tx, volume.getId());
                }
                case DriverOperation.Publish(String nodeId) -> {
                    Map<String, String> context =
                            publishes ? publish(driver, view, volume, nodeId, secrets) : Map.of();
                    yield tx -> VolumeEdits.published(tx, volume.getId(), nodeId, context);
                }
                case DriverOperation.Unpublish(String nodeId) -> {
                    if (publishes) {
                        unpublish(driver, view, volume, nodeId, secrets);
                    }
                    yield tx -> VolumeEdits.unpublished(tx, volume.getId(), nodeId);
                }
            };
        }
    }

    private static Set<RPC.Type> abilities(StorageDriver driver) throws DriverException {
        return driver.controller(
                calls -> calls.controllerGetCapabilities(ControllerGetCapabilitiesRequest.getDefaultInstance()))
                .getCapabilitiesList()
                .stream()
                .map(capability -> capability.getRpc().getType())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Map<String, String> secrets(View view, Volume volume) throws DriverException {
        Map<String, String> values = new HashMap<>();
        for (VolumeSecret secret : volume.getSpec().getSecretsList()) {
            @Nullable Secret stored = view.get(Table.SECRETS, secret.getSecret());
            if (stored == null) {
                throw new DriverException(
                        Status.Code.FAILED_PRECONDITION, "secret " + secret.getSecret() + " does not exist any more");
            }
            values.put(secret.getKey(), stored.getSpec().getData().toStringUtf8());
        }
        return values;
    }

    private static Consumer<Tx> create(
            StorageDriver driver,
            Volume volume,
            boolean makes,
            Set<Service.Type> services,
            Map<String, String> secrets)
            throws DriverException {
        VolumeSpec spec = volume.getSpec();
        if (!makes) {
            // Without CreateVolume, the context is the only way by which options reach the driver.
            VolumeInfo existing = VolumeInfo.newBuilder()
                    .setVolumeId(DriverNames.existing(volume))
                    .putAllVolumeContext(spec.getDriver().getOptionsMap())
                    .build();
            return tx -> VolumeEdits.created(tx, volume.getId(), existing);
        }
        CreateVolumeRequest.Builder request = CreateVolumeRequest.newBuilder()
                .setName(DriverNames.toCreate(volume))
                .addVolumeCapabilities(CsiConversions.capability(spec.getAccessMode()))
                .putAllParameters(spec.getDriver().getOptionsMap())
                .putAllSecrets(secrets);
        if (spec.hasCapacityRange()) {
            request.setCapacityRange(CapacityRange.newBuilder()
                    .setRequiredBytes(spec.getCapacityRange().getRequiredBytes())
                    .setLimitBytes(spec.getCapacityRange().getLimitBytes()));
        }
        if (spec.hasAccessibilityRequirements()) {
            if (!services.contains(Service.Type.VOLUME_ACCESSIBILITY_CONSTRAINTS)) {
                throw new DriverException(
                        Status.Code.INVALID_ARGUMENT,
                        "driver " + driver.name() + " does not support topology requirements");
            }
            request.setAccessibilityRequirements(TopologyRequirement.newBuilder()
                    .addAllRequisite(topologies(spec.getAccessibilityRequirements().getRequisiteList()))
                    .addAllPreferred(topologies(spec.getAccessibilityRequirements().getPreferredList())));
        }
        try {
            io.osmia.wire.csi.Volume made =
                    driver.controller(calls -> calls.createVolume(request.build())).getVolume();
            VolumeInfo info = VolumeInfo.newBuilder()
                    .setVolumeId(made.getVolumeId())
                    .setCapacityBytes(made.getCapacityBytes())
                    .putAllVolumeContext(made.getVolumeContextMap())
                    .addAllAccessibleTopology(made.getAccessibleTopologyList().stream()
                            .map(CsiConversions::topology)
                            .toList())
                    .build();
            return tx -> VolumeEdits.created(tx, volume.getId(), info);
        } catch (DriverException e) {
            if (volume.getPendingDelete() && e.neverMade()) {
                return tx -> VolumeEdits.deleted(tx, volume.getId());
            }
            throw e;
        }
    }

    private static List<io.osmia.wire.csi.Topology> topologies(List<io.osmia.wire.swarmkit.Topology> topologies) {
        return topologies.stream().map(CsiConversions::topology).toList();
    }

    private static void delete(StorageDriver driver, Volume volume, Map<String, String> secrets)
            throws DriverException {
        driver.controller(calls -> calls.deleteVolume(DeleteVolumeRequest.newBuilder()
                .setVolumeId(volume.getVolumeInfo().getVolumeId())
                .putAllSecrets(secrets)
                .build()));
    }

    private static Map<String, String> publish(
            StorageDriver driver, View view, Volume volume, String nodeId, Map<String, String> secrets)
            throws DriverException {
        String driversName = DriverNames.ofNode(view, volume, nodeId).orElseThrow(ControllerCalls::unknownNode);
        ControllerPublishVolumeRequest request = ControllerPublishVolumeRequest.newBuilder()
                .setVolumeId(volume.getVolumeInfo().getVolumeId())
                .setNodeId(driversName)
                .setVolumeCapability(CsiConversions.capability(volume.getSpec().getAccessMode()))
                .putAllSecrets(secrets)
                .putAllVolumeContext(volume.getVolumeInfo().getVolumeContextMap())
                .build();
        Map<String, String> context =
                new HashMap<>(
                        driver.controller(calls -> calls.controllerPublishVolume(request)).getPublishContextMap());
        context.put(VolumeKeys.DRIVER_NODE_ID, driversName);
        return context;
    }

    /**
     * The id of a node is unknown if it was removed under a leader that did not store such ids. The driver is then asked to take
     * the volume from all nodes, provided that no other one needs it.
     */
    private static void unpublish(
            StorageDriver driver, View view, Volume volume, String nodeId, Map<String, String> secrets)
            throws DriverException {
        Optional<String> driversName = DriverNames.ofHolder(view, volume, nodeId);
        if (driversName.isEmpty() && (view.get(Table.NODES, nodeId) != null || isNeeded(volume))) {
            throw unknownNode();
        }
        driver.controller(calls -> calls.controllerUnpublishVolume(ControllerUnpublishVolumeRequest.newBuilder()
                .setVolumeId(volume.getVolumeInfo().getVolumeId())
                .setNodeId(driversName.orElse(""))
                .putAllSecrets(secrets)
                .build()));
    }

    /**
     * Whether the volume is or is being published on a node. A node that waits for another node to release it does not
     * count.
     */
    private static boolean isNeeded(Volume volume) {
        return volume.getPublishStatusList().stream().anyMatch(status -> switch (status.getState()) {
            case PENDING_UNPUBLISH -> false;
            case PENDING_PUBLISH -> DriverOperation.mayReach(volume, status);
            default -> true;
        });
    }

    private static DriverException unknownNode() {
        return new DriverException(
                Status.Code.FAILED_PRECONDITION, "CSI node ID not found for given Swarm node ID");
    }
}
