package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Topology;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumeAttachment;
import io.osmia.wire.swarmkit.VolumeSpec.VolumeAvailability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Each cluster mount of the task needs a volume that the node can use (rule 4.6); the filter also chooses these
 * volumes. A volume given to one task changes the answer for all nodes, so such tasks are placed one by one, each with
 * a new filter.
 */
public final class VolumeFilter implements Filter {

    private static final String GROUP = "group:";

    /** Why a node cannot have a volume. */
    private enum Hindrance {
        INACTIVE("is paused or drained"),
        LEAVING("is being deleted"),
        NOT_MADE("is not created yet, see 'osmia volume inspect'"),
        READ_ONLY("can only be mounted with readonly"),
        USED("is used by another task"),
        ELSEWHERE("is used by a task on another node"),
        NO_DRIVER("needs a driver that the node does not have"),
        FAR("cannot be reached from there"),
        FULL("has a driver whose volume limit on this node is reached");

        private final String text;

        Hindrance(String text) {
            this.text = text;
        }
    }

    private final VolumeUse use;
    private final String taskId;
    private final List<Mount> mounts;
    private final Map<String, List<Volume>> bySource = new HashMap<>();
    private final Map<String, List<Task>> users = new HashMap<>();

    VolumeFilter(VolumeUse use, String taskId, List<Mount> mounts) {
        this.taskId = taskId;
        this.use = use;
        this.mounts = mounts;
    }

    @Override
    public String name() {
        return "volume";
    }

    @Override
    public boolean passes(NodeState node) {
        return choose(node).isPresent();
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("cannot fulfill requested CSI volume mounts", failing) + ": " + cause(failing.getFirst());
    }

    @Override
    public List<String> reasons(NodeState failing, List<Task> tasks) {
        return List.of(cause(failing));
    }

    /** The reason for the first mount for which the node has no volume. */
    private String cause(NodeState node) {
        for (Mount mount : mounts) {
            List<Volume> candidates = candidates(mount.getSource());
            if (candidates.stream().allMatch(volume -> hindrance(volume, mount, node).isPresent())) {
                return candidates.stream()
                        .findFirst()
                        .flatMap(volume -> hindrance(volume, mount, node)
                                .map(why -> "volume " + volume.getSpec().getAnnotations().getName() + " " + why.text))
                        .orElse("there is no volume " + mount.getSource());
            }
        }
        return "there are fewer volumes than mounts";
    }

    @Override
    public boolean changing() {
        return true;
    }

    /** The task with its volumes on a node that passes. */
    public Task attached(Task task, NodeState node) {
        return task.toBuilder()
                .clearVolumes()
                .addAllVolumes(choose(node).orElseThrow())
                .build();
    }

    private Optional<List<VolumeAttachment>> choose(NodeState node) {
        return choose((volume, mount) -> hindrance(volume, mount, node));
    }

    boolean passesWithoutUsers(NodeState node) {
        return choose((volume, mount) -> state(volume).or(() -> sharing(volume, mount, List.of()))
                .or(() -> distance(volume, node).filter(why -> why != Hindrance.FULL))).isPresent();
    }

    private Optional<List<VolumeAttachment>> choose(BiFunction<Volume, Mount, Optional<Hindrance>> hindrance) {
        List<VolumeAttachment> chosen = new ArrayList<>();
        for (Mount mount : mounts) {
            Optional<Volume> volume = candidates(mount.getSource()).stream()
                    // Two mounts of one group are meant to be two volumes.
                    .filter(candidate -> !mount.getSource().startsWith(GROUP)
                            || chosen.stream().noneMatch(other -> other.getId().equals(candidate.getId())))
                    .filter(candidate -> hindrance.apply(candidate, mount).isEmpty())
                    .findFirst();
            if (volume.isEmpty()) {
                return Optional.empty();
            }
            chosen.add(VolumeAttachment.newBuilder()
                    .setId(volume.get().getId())
                    .setSource(mount.getSource())
                    .setTarget(mount.getTarget())
                    .build());
        }
        return Optional.of(chosen);
    }

    private List<Volume> candidates(String source) {
        return bySource.computeIfAbsent(source, s -> s.startsWith(GROUP)
                ? use.view().find(Table.VOLUMES, new By.VolumeGroup(s.substring(GROUP.length())))
                : use.view().find(Table.VOLUMES, By.name(s)).stream()
                        // The index ignores case.
                        .filter(volume -> volume.getSpec().getAnnotations().getName().equals(s))
                        .toList());
    }

    /** Why the node cannot use the volume for this mount (rule 4.6.2); empty when it can. */
    private Optional<Hindrance> hindrance(Volume volume, Mount mount, NodeState node) {
        List<Task> others = users.computeIfAbsent(volume.getId(), id -> use.users(id, taskId));
        return state(volume)
                .or(() -> sharing(volume, mount, others))
                .or(() -> volume.getSpec().getAccessMode().getScope() == VolumeAccessMode.Scope.SINGLE_NODE
                        && others.stream().anyMatch(task -> !task.getNodeId().equals(node.id()))
                                ? Optional.of(Hindrance.ELSEWHERE)
                                : Optional.empty())
                .or(() -> distance(volume, node));
    }

    /** Whether a task may get the volume at all. */
    public static boolean usable(Volume volume) {
        return state(volume).isEmpty();
    }

    private static Optional<Hindrance> state(Volume volume) {
        if (volume.getPendingDelete()) {
            return Optional.of(Hindrance.LEAVING);
        }
        if (volume.getSpec().getAvailability() != VolumeAvailability.ACTIVE) {
            return Optional.of(Hindrance.INACTIVE);
        }
        return volume.getVolumeInfo().getVolumeId().isEmpty() ? Optional.of(Hindrance.NOT_MADE) : Optional.empty();
    }

    private static Optional<Hindrance> sharing(Volume volume, Mount mount, List<Task> others) {
        return switch (volume.getSpec().getAccessMode().getSharing()) {
            case NONE -> others.isEmpty() ? Optional.empty() : Optional.of(Hindrance.USED);
            case READ_ONLY -> mount.getReadonly() ? Optional.empty() : Optional.of(Hindrance.READ_ONLY);
            case ONE_WRITER ->
                mount.getReadonly() || others.stream().noneMatch(task -> writes(task, volume.getId()))
                        ? Optional.empty()
                        : Optional.of(Hindrance.USED);
            case ALL -> Optional.empty();
            case UNRECOGNIZED -> Optional.of(Hindrance.USED);
        };
    }

    private static boolean writes(Task task, String volumeId) {
        return task.getVolumesList().stream()
                .filter(attachment -> attachment.getId().equals(volumeId))
                .anyMatch(attachment -> task.getSpec().getContainer().getMountsList().stream()
                        .anyMatch(mount -> mount.getTarget().equals(attachment.getTarget()) && !mount.getReadonly()));
    }

    /**
     * Checks that the node has the volume's driver, lies in its topology, and is below the driver's limit of volumes.
     */
    private Optional<Hindrance> distance(Volume volume, NodeState node) {
        List<NodeCSIInfo> drivers = node.node().getDescription().getCsiInfoList().stream()
                .filter(driver -> driver.getPluginName().equals(volume.getSpec().getDriver().getName()))
                .toList();
        if (drivers.isEmpty()) {
            return Optional.of(Hindrance.NO_DRIVER);
        }
        List<NodeCSIInfo> near = drivers.stream()
                .filter(driver -> isNear(volume, driver.getAccessibleTopology()))
                .toList();
        if (near.isEmpty()) {
            return Optional.of(Hindrance.FAR);
        }
        return near.stream().anyMatch(driver -> hasRoom(volume, driver, node))
                ? Optional.empty()
                : Optional.of(Hindrance.FULL);
    }

    private static boolean isNear(Volume volume, Topology place) {
        List<Topology> accessible = volume.getVolumeInfo().getAccessibleTopologyList();
        return accessible.isEmpty()
                || place.getSegmentsCount() == 0
                || accessible.stream()
                        .anyMatch(topology -> place.getSegmentsMap()
                                .entrySet()
                                .containsAll(topology.getSegmentsMap().entrySet()));
    }

    private boolean hasRoom(Volume volume, NodeCSIInfo driver, NodeState node) {
        if (driver.getMaxVolumesPerNode() <= 0) {
            return true;
        }
        List<String> there = use.on(node.id()).filter(id -> isOf(driver, id)).toList();
        return there.contains(volume.getId()) || there.size() < driver.getMaxVolumesPerNode();
    }

    private boolean isOf(NodeCSIInfo driver, String volumeId) {
        Volume volume = use.view().get(Table.VOLUMES, volumeId);
        return volume != null && volume.getSpec().getDriver().getName().equals(driver.getPluginName());
    }
}
