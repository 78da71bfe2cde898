package io.osmia.agent.internal.volumes;

import io.grpc.Status;
import io.osmia.csi.CsiConversions;
import io.osmia.csi.DriverException;
import io.osmia.csi.DriverPaths;
import io.osmia.csi.StorageDriver;
import io.osmia.csi.StorageDrivers;
import io.osmia.wire.csi.NodeGetCapabilitiesRequest;
import io.osmia.wire.csi.NodeGetInfoResponse;
import io.osmia.wire.csi.NodePublishVolumeRequest;
import io.osmia.wire.csi.NodeServiceCapability.RPC;
import io.osmia.wire.csi.NodeStageVolumeRequest;
import io.osmia.wire.csi.NodeUnpublishVolumeRequest;
import io.osmia.wire.csi.NodeUnstageVolumeRequest;
import io.osmia.wire.csi.VolumeCapability;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumeAssignment;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes and unpublishes volumes in folders of this node, through their storage drivers (rule 9.7.8). Every call may
 * be repeated, also by a later process. Calls block.
 */
final class VolumeFolders {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolders.class);

    private final Path folder;
    private final StorageDrivers drivers;

    /**
     * @param folder has a folder for each volume
     */
    VolumeFolders(Path folder, StorageDrivers drivers) {
        this.folder = folder.toAbsolutePath();
        this.drivers = drivers;
    }

    /** Where tasks find the volume while it is published. */
    Path published(String id) {
        return folder.resolve(id).resolve("published");
    }

    private Path staged(String id) {
        return folder.resolve(id).resolve("staged");
    }

    /** Whether a task would find the storage of the volume in its folder, and not the disk of this node. */
    boolean isMounted(String id) {
        Path published = published(id);
        // A driver that has lost the staged mount may bind the empty folder below it.
        return MountTable.isMounted(published)
                && (MountTable.isMounted(staged(id)) || !MountTable.isSame(published, staged(id)));
    }

    /**
     * Publishes the volume, and returns when it is mounted. A driver may confirm a mount that it has lost, or fail on
     * the remains of a mount, so such a mount is unpublished first.
     *
     * @param inUse whether workloads run with the volume; it then stays staged, unless that mount is broken anyway
     */
    void publish(VolumeAssignment volume, Map<String, String> secrets, boolean inUse) throws IOException {
        String id = volume.getId();
        if (!MountTable.isBroken(published(id)) && !MountTable.isBroken(staged(id))) {
            mount(volume, secrets);
            if (isMounted(id)) {
                return;
            }
        }
        unmount(volume, !inUse || MountTable.isBroken(staged(id)));
        mount(volume, secrets);
        if (!isMounted(id)) {
            throw new DriverException(
                    Status.Code.INTERNAL,
                    "driver " + volume.getDriver().getName() + " reports success, but the volume is not mounted at "
                            + published(id) + "; " + (inUse
                                    ? "stop the other tasks of the volume on this node, so that it can be staged again"
                                    : "a driver in a container needs this folder with shared mounts"));
        }
        LOG.warn("volume {} had lost its mount at {}, and is mounted again; running tasks keep the former mount", id,
                published(id));
    }

    private void mount(VolumeAssignment volume, Map<String, String> secrets) throws IOException {
        VolumeCapability capability = CsiConversions.capability(volume.getAccessMode());
        try (StorageDriver driver = drivers.connect(volume.getDriver().getName())) {
            DriverPaths paths = drivers.paths(driver.name());
            paths.createFolder(folder.resolve(volume.getId()));
            String staging = "";
            if (stages(driver)) {
                staging = paths.inDriver(staged(volume.getId()));
                // A broken staged mount is left to the driver, which has to replace it.
                if (!MountTable.isBroken(staged(volume.getId()))) {
                    Files.createDirectories(staged(volume.getId()));
                }
                NodeStageVolumeRequest request = NodeStageVolumeRequest.newBuilder()
                        .setVolumeId(volume.getVolumeId())
                        .putAllPublishContext(volume.getPublishContextMap())
                        .setStagingTargetPath(staging)
                        .setVolumeCapability(capability)
                        .putAllSecrets(secrets)
                        .putAllVolumeContext(volume.getVolumeContextMap())
                        .build();
                driver.node(calls -> calls.nodeStageVolume(request));
            }
            NodePublishVolumeRequest request = NodePublishVolumeRequest.newBuilder()
                    .setVolumeId(volume.getVolumeId())
                    .putAllPublishContext(volume.getPublishContextMap())
                    .setStagingTargetPath(staging)
                    .setTargetPath(paths.inDriver(published(volume.getId())))
                    .setVolumeCapability(capability)
                    .setReadonly(volume.getAccessMode().getSharing() == VolumeAccessMode.Sharing.READ_ONLY)
                    .putAllSecrets(secrets)
                    .putAllVolumeContext(volume.getVolumeContextMap())
                    .build();
            driver.node(calls -> calls.nodePublishVolume(request));
        }
    }

    private void unmount(VolumeAssignment volume, boolean unstage) throws IOException {
        try (StorageDriver driver = drivers.connect(volume.getDriver().getName())) {
            DriverPaths paths = drivers.paths(driver.name());
            ignoringNotFound(
                    () -> driver.node(calls -> calls.nodeUnpublishVolume(NodeUnpublishVolumeRequest.newBuilder()
                            .setVolumeId(volume.getVolumeId())
                            .setTargetPath(paths.inDriver(published(volume.getId())))
                            .build())));
            if (unstage && stages(driver)) {
                ignoringNotFound(
                        () -> driver.node(calls -> calls.nodeUnstageVolume(NodeUnstageVolumeRequest.newBuilder()
                                .setVolumeId(volume.getVolumeId())
                                .setStagingTargetPath(paths.inDriver(staged(volume.getId())))
                                .build())));
            }
        }
    }

    void unpublish(VolumeAssignment volume) throws IOException {
        unmount(volume, true);
        // Deletes only empty folders; others may contain the data of the volume.
        delete(published(volume.getId()));
        delete(staged(volume.getId()));
        Path own = folder.resolve(volume.getId());
        if (Files.isSymbolicLink(own)) {
            delete(Files.readSymbolicLink(own));
        }
        delete(own);
    }

    @FunctionalInterface
    private interface DriverCall {
        void call() throws DriverException;
    }

    /** Runs the call and ignores NOT_FOUND: a volume that the driver does not know is not published either. */
    private static void ignoringNotFound(DriverCall call) throws DriverException {
        try {
            call.call();
        } catch (DriverException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    private static void delete(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (DirectoryNotEmptyException e) {
            LOG.warn("the folder {} is not deleted: it still has files, although its volume is no longer mounted on"
                    + " this node", path);
        }
    }

    private static boolean stages(StorageDriver driver) throws DriverException {
        driver.checkReady();
        return driver.node(calls -> calls.nodeGetCapabilities(NodeGetCapabilitiesRequest.getDefaultInstance()))
                .getCapabilitiesList()
                .stream()
                .anyMatch(capability -> capability.getRpc().getType() == RPC.Type.STAGE_UNSTAGE_VOLUME);
    }

    /** How the driver sees this node (rule 9.7.10). */
    NodeCSIInfo describe(String driverName) throws DriverException {
        try (StorageDriver driver = drivers.connect(driverName)) {
            NodeGetInfoResponse info = driver.nodeInfo();
            if (info.getNodeId().isEmpty()) {
                throw new DriverException(Status.Code.INTERNAL, "driver " + driverName + " has no id for this node");
            }
            NodeCSIInfo.Builder described = NodeCSIInfo.newBuilder()
                    .setPluginName(driverName)
                    .setNodeId(info.getNodeId())
                    .setMaxVolumesPerNode(info.getMaxVolumesPerNode());
            if (info.hasAccessibleTopology()) {
                described.setAccessibleTopology(CsiConversions.topology(info.getAccessibleTopology()));
            }
            return described.build();
        }
    }
}
