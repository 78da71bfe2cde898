package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.UnnamedVolume;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds files in the {@code VOLUME}s of images that tasks have left behind, or will (rule 4.9.19). */
record ImageVolumeProblems(View view) {

    /** Problem: a task runs without the files that its predecessor has written to a VOLUME of its image. */
    private static final String FILES_LEFT_BEHIND = "files-left-behind";

    /** Problem: a service that should be pinned to its data has files in an unnamed VOLUME of its image, which does not pin it. */
    private static final String UNNAMED_VOLUME = "unnamed-volume";

    private record Left(Task task, ImageVolumes.Found files) {}

    List<Problem> all() {
        SortedMap<String, List<Left>> byService = new TreeMap<>();
        SortedMap<String, Problem> problems = new TreeMap<>();
        for (String node : ReportedVolumes.REPORTS.keys(view)) {
            for (ImageVolumes.Found found : ImageVolumes.on(view, node)) {
                found.leftBy(view).ifPresentOrElse(
                        task -> byService.computeIfAbsent(task.getServiceId(), _ -> new ArrayList<>())
                                .add(new Left(task, found)),
                        () -> unrecorded(found).ifPresent(problem -> problems.putIfAbsent(problem.key(), problem)));
            }
            for (UnnamedVolume volume : ReportedVolumes.REPORTS.get(view, node).getUnnamedList()) {
                anonymous(volume).ifPresent(problem -> problems.putIfAbsent(problem.key(), problem));
            }
        }
        byService.values().stream().map(this::leftBehind).forEach(problem -> problems.put(problem.key(), problem));
        return List.copyOf(problems.values());
    }

    private Problem leftBehind(List<Left> all) {
        Task task = all.getFirst().task();
        ImageVolumes.Found files = all.getFirst().files();
        String service = files.volume().service();
        String more = all.size() == 1 ? "" : " 'osmia volume local' lists " + (all.size() - 1) + " more.";
        boolean single = view.get(Table.SERVICES, task.getServiceId()) instanceof Service stored
                && stored.getSpec().getReplicated().getReplicas() == 1;
        String mount = files.volume().path()
                .map(path -> "osmia service update --mount-add 'src="
                        + (single ? files.volume().name() : files.volume().template())
                        + ",dst=" + path + "' " + service)
                .orElse("osmia volume local");
        return Problem.warning(FILES_LEFT_BEHIND, "service", task.getServiceId(), service,
                TaskFacts.name(task, "") + " runs on " + DataNodes.name(view, task.getNodeId())
                        + " without its previous files, which are in volume "
                        + files.volume().name() + " on " + DataNodes.name(view, files.nodeId()) + "." + more)
                .next("If you need them, mount that volume, and the task returns to them. 'osmia volume discard "
                        + files.volume().slotName()
                        + "' deletes them; for a cache, set the label osmia.volumes=disposable.", mount);
    }

    /** The policy stay only covers the volumes of an image beside a mounted one. */
    private Optional<Problem> unrecorded(ImageVolumes.Found found) {
        return found.service(view).filter(service -> found.hasFiles() && !found.volume().isCode()
                && ServiceSettings.VOLUMES.isSet(service.getSpec())
                && !NamedVolumes.anyWritten(service.getSpec().getTask(), true))
                .map(service -> unnamed(service,
                        found.volume().path().map(path -> path + " in ").orElse("") + "volume " + found.volume().name(),
                        "a task on another node starts without them"));
    }

    /** An anonymous volume with files, as the executors of release 1.3.0 make them. */
    private Optional<Problem> anonymous(UnnamedVolume volume) {
        if (!(view.get(Table.SERVICES, volume.getServiceId()) instanceof Service service)) {
            return Optional.empty();
        }
        ServiceSpec spec = service.getSpec();
        boolean isData =
                DataUse.policy(view, service.getId()).keeps(Mount.newBuilder().setTarget(volume.getPath()).build());
        if (isData && NamedVolumes.anyWritten(spec.getTask(), true)) {
            String name = spec.getAnnotations().getName();
            return Optional.of(Problem.warning(UNNAMED_VOLUME, "service", service.getId(), name,
                    name + " has files in " + volume.getPath()
                            + ", which backups and moves skip until its task is replaced.")
                    .next("Restart the service; the new task keeps the files.", "osmia service restart " + name));
        }
        return isData && ServiceSettings.VOLUMES.isSet(spec)
                ? Optional.of(unnamed(service, volume.getPath(), "only a replacement on the same node keeps them"))
                : Optional.empty();
    }

    private static Problem unnamed(Service service, String place, String effect) {
        String name = service.getSpec().getAnnotations().getName();
        return Problem.warning(UNNAMED_VOLUME, "service", service.getId(), name,
                name + " has files in " + place + ", which has no named mount. They are not backed up, and " + effect
                        + ".")
                .next("Copy them out before any update, then mount a named volume there, or set the label osmia.volumes=disposable.",
                        "osmia service ps " + name);
    }
}
