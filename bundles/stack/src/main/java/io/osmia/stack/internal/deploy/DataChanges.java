package io.osmia.stack.internal.deploy;

import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.MissingVolumes;
import io.osmia.model.ImageReference;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the mounts at which changes would give a service other data than it has now. */
public record DataChanges(List<StackChange> changes) {

    private static final String KEEP = " (to keep them, give the file's volume that name)";

    /** Compares with the deployed services, and looks for the external volumes. */
    public List<String> inCluster(OsmiaClient client) {
        List<String> lines = new ArrayList<>();
        WrittenData written = new WrittenData(client);
        for (StackChange change : changes) {
            if (!change.spec().hasTask() || isDisposable(change.spec())) {
                continue;
            }
            MissingVolumes.of(client, change.former(), change.spec())
                    .forEach(line -> lines.add(change.origin() + ": " + line));
            for (Mount former : predecessors(change).flatMap(DataChanges::data).toList()) {
                otherStart(former, change)
                        .or(() -> Optional.of("without them")
                                .filter(_ -> isDropped(former, change) && written.hasFiles(change.name(), former)))
                        .ifPresent(start -> lines.add(line(change, former.getTarget(), former.getSource(), start)));
            }
            leftVolumeOfImage(written, change).ifPresent(lines::add);
        }
        return lines;
    }

    /** Warnings for the mounts that are only dropped. */
    public List<String> dropped() {
        List<String> lines = new ArrayList<>();
        for (StackChange change : changes) {
            for (Mount former : data(change.former()).toList()) {
                if (isDropped(former, change) && !isDisposable(change.spec()) && otherStart(former, change).isEmpty()) {
                    lines.add(change.origin() + ": service " + change.name() + " no longer mounts " + former.getTarget()
                            + "; the files stay in the " + (former.getType() == Mount.Type.BIND ? "folder " : "volume ")
                            + former.getSource()
                            + ", on the nodes that ran it");
                }
            }
        }
        return lines;
    }

    /** For a stack without services. Only a move finds the bind mounts and anonymous volumes of Compose's containers. */
    public List<String> underCompose(String stack, NodeContents nodes) {
        if (changes.stream().allMatch(change -> volumes(change).isEmpty())
                || !(nodes.nodeOfProject(stack).orElse(null) instanceof String node)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (StackChange change : changes) {
            for (Mount mount : volumes(change)) {
                String volume = mount.getSource().replace("{{.Task.Slot}}", "1");
                if (!volume.contains("{{") && !nodes.hasVolume(volume)) {
                    lines.add(change.origin() + ": service " + change.name() + " would start with an empty "
                            + mount.getTarget() + ", but " + node + " has the Compose project " + stack
                            + "; to keep its data, first run 'osmia stack up' in its folder there");
                }
            }
        }
        return lines;
    }

    private static String line(StackChange change, String target, String source, String start) {
        return change.origin() + ": service " + change.name() + " has its data of " + target + " in " + source
                + ", and would start " + start;
    }

    /** A new mount hides a volume of the image, and a renamed service gets another one. */
    private Optional<String> leftVolumeOfImage(WrittenData written, StackChange change) {
        List<Mount> added = mounts(change.spec()).filter(mount -> !mount.getSource().isEmpty()
                && mounts(change.former())
                        .noneMatch(former -> !former.getSource().isEmpty() && target(former).equals(target(mount))))
                .toList();
        if (change.request().hasCreateService()) {
            return removedWithImageOf(change).flatMap(removed -> written.ofImage(removed.getAnnotations().getName()))
                    .filter(volume -> added.stream()
                            .noneMatch(mount -> List.of(volume.name(), volume.template()).contains(mount.getSource())))
                    .findFirst().map(volume -> line(change, volume.path().orElse("its image"), volume.name(),
                            "without them" + KEEP));
        }
        return added.stream().flatMap(mount -> written.ofImage(change.name())
                .filter(volume -> volume.isHiddenBy(mount) && !written.hasFiles(change.name(), mount))
                .map(volume -> line(change, mount.getTarget(), volume.name(), "on " + mount.getSource() + KEEP)))
                .findFirst();
    }

    private Stream<ServiceSpec> removedWithImageOf(StackChange change) {
        return changes.stream().filter(other -> other.request().hasRemoveService()).map(StackChange::former)
                .filter(removed -> repository(removed).equals(repository(change.spec())));
    }

    /** A new service counts as renamed if the changes remove one with the same image. */
    private Stream<ServiceSpec> predecessors(StackChange change) {
        if (!change.request().hasCreateService()) {
            return Stream.of(change.former());
        }
        return removedWithImageOf(change).filter(removed -> !data(removed).allMatch(this::isStillMounted));
    }

    private boolean isStillMounted(Mount former) {
        return changes.stream().flatMap(change -> mounts(change.spec())).anyMatch(mount -> sameSource(mount, former));
    }

    private static Optional<String> repository(ServiceSpec spec) {
        return ImageReference.parse(spec.getTask().getContainer().getImage()).map(ImageReference::repository);
    }

    /** Empty if the service keeps the data of this mount, though perhaps at another target, or drops it without a substitute. */
    private static Optional<String> otherStart(Mount former, StackChange change) {
        for (Mount mount : mounts(change.spec()).toList()) {
            if (target(mount).equals(target(former)) && !mount.getSource().isEmpty() && !sameSource(mount, former)) {
                return Optional.of("on " + mount.getSource());
            }
        }
        if (!isDropped(former, change)) {
            return Optional.empty();
        }
        if (ServiceSettings.BACKUP.isSet(change.former()) && NamedVolumes.outlivesTask(former, true)) {
            return Optional.of("without them, although they have backups");
        }
        return mounts(change.spec())
                .filter(mount -> overlap(mount, former) && mounts(change.former()).noneMatch(mount::equals))
                .findFirst().map(mount -> "on " + (mount.getSource().isEmpty() ? "an empty mount" : mount.getSource()));
    }

    private static boolean isDropped(Mount former, StackChange change) {
        return change.request().hasUpdateService()
                && mounts(change.spec()).noneMatch(mount -> sameSource(mount, former));
    }

    private static boolean overlap(Mount one, Mount other) {
        return (target(one) + "/").startsWith(target(other) + "/")
                || (target(other) + "/").startsWith(target(one) + "/");
    }

    private static boolean sameSource(Mount one, Mount other) {
        return NamedVolumes.normalized(one.getSource()).equals(NamedVolumes.normalized(other.getSource()));
    }

    private static String target(Mount mount) {
        return NamedVolumes.normalized(mount.getTarget());
    }

    private static List<Mount> volumes(StackChange change) {
        return data(change.spec()).filter(mount -> NamedVolumes.outlivesTask(mount, false)).toList();
    }

    /** Volumes of other drivers and of the cluster hold data too. */
    private static Stream<Mount> data(ServiceSpec spec) {
        return mounts(spec).filter(mount -> VolumePolicy.of(spec, List::of).keeps(mount) && !mount.getReadonly()
                && !mount.getSource().isEmpty()
                && (mount.getType() != Mount.Type.BIND || NamedVolumes.outlivesTask(mount, true)));
    }

    private static boolean isDisposable(ServiceSpec spec) {
        return VolumePolicy.of(spec, List::of) == VolumePolicy.DISPOSABLE;
    }

    private static Stream<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream();
    }
}
