package io.osmia.stack.internal.project;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.stack.internal.mounts.ProjectMounts;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.stack.internal.translate.VolumeKeys;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.RunningService;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Takes over the anonymous volumes of running containers. A {@code VOLUME} of an image only gets a mount if it has files already, or if
 * other services share it; nodes keep the others for the slot (rule 4.9.19).
 */
final class AnonymousVolumes {

    private final Project project;
    private final List<Value> definitions = new ArrayList<>();
    /** By the name of a service, the mounts that only its image asks for. */
    private final Map<String, List<Value>> ofImages = new HashMap<>();
    /** By the name of a service, the lines about the volumes that this deployment adds or takes over. */
    private final Map<String, List<String>> report = new TreeMap<>();
    private final Set<String> adoptedKeys = new HashSet<>();
    /** By the name of a service, the labels that it has without these volumes. */
    private final Map<String, Set<String>> ownLabels = new HashMap<>();

    AnonymousVolumes(Project project) {
        this.project = project;
    }

    /**
     * @param writtenKey that of the service in the file
     * @param shared whether the {@code volumes_from} of another service names it
     */
    Value addTo(Value service, String writtenKey, ChosenImage image, boolean shared) {
        List<Value> added = new ArrayList<>();
        for (String target : targets(service, writtenKey, image)) {
            Value at = service.get("image").child("target", target);
            Value definition = VolumeKeys.anonymous(project.namespace(), service, writtenKey, at);
            if (shared || !project.cluster().keepsData() || exists(service, target, definition.get("name").text())) {
                added.add(at.with(null).put(at).put("type", "volume").put(VolumeKeys.ANONYMOUS, true).put("source",
                        definition.key()));
            }
        }
        ownLabels.put(project.name(service), service.get("deploy").get("labels").map().keySet());
        ofImages.put(project.name(service), added);
        Value result = service.append("volumes", added);
        for (Value mount : result.get("volumes").list()) {
            if (mount.has(VolumeKeys.ANONYMOUS)) {
                define(service, VolumeKeys.anonymous(project.namespace(), service, writtenKey, mount.get("target")),
                        target(mount));
            }
        }
        return result;
    }

    /** Whether containers, the service or its removed predecessor have a volume at this target. */
    private boolean exists(Value service, String target, String usualName) {
        String first = NamedVolumes.ofFirstSlot(usualName);
        return mountAt(project.former(service), target).isPresent() || !ofContainers(service, target).isEmpty()
                || (!project.deployed(service).hasTask()
                        && project.cluster().copies().get().stream().anyMatch(copy -> copy.getName().equals(first)));
    }

    /** Completes the document after {@link #addTo} has seen all services. */
    Value complete(Value document) {
        return document.put(definitions.stream().reduce(document.get("volumes"), Value::put))
                .change("services", services -> services.changeEach(service -> marked(withVolumesFrom(service))));
    }

    List<String> report() {
        return report.values().stream().flatMap(List::stream).toList();
    }

    private Set<String> targets(Value service, String writtenKey, ChosenImage image) {
        Set<String> targets = new TreeSet<>();
        if (service.get("deploy").get("labels").get(ServiceSettings.VOLUMES.key()).text("").equals("disposable")) {
            return targets;
        }
        if (image.settings() instanceof ImageSettings settings) {
            settings.getVolumesList().stream().filter(path -> !path.contains("{{"))
                    .forEach(path -> targets.add(normalized(path)));
        } else {
            // The image is not described, as in an outage of the registry, so the service keeps the volumes that it had.
            for (Mount mount : mounts(project.former(service))) {
                Value usual = VolumeKeys.anonymous(project.namespace(), service, writtenKey,
                        service.with(mount.getTarget()));
                if (mount.getSource().contains(usual.get("name").text())
                        || NamedVolumes.isAnonymous(mount.getSource())) {
                    targets.add(normalized(mount.getTarget()));
                }
            }
        }
        service.get("volumes").list().forEach(mount -> targets.remove(target(mount)));
        return targets;
    }

    private void define(Value service, Value definition, String target) {
        SortedMap<Integer, String> adopted = ofContainers(service, target);
        boolean isNew = !adopted.isEmpty() || mountAt(project.deployed(service), target).isEmpty();
        mountAt(project.former(service), target)
                .ifPresent(mount -> AdoptedNames.parse(mount.getSource()).forEach(adopted::putIfAbsent));
        if (!project.deployed(service).hasTask() && project.running(service).isEmpty()) {
            adopted.values().forEach(name -> project.record().requireOwnVolume(name, project.cluster().copies().get()));
        }
        String usual = definition.get("name").text();
        if (adopted.isEmpty()) {
            definitions.add(definition);
        } else {
            definitions.add(definition.put("name", AdoptedNames.source(adopted, usual)));
            adoptedKeys.add(definition.key());
        }
        if (isNew) {
            report.computeIfAbsent(project.name(service), _ -> new ArrayList<>())
                    .add("mount " + target + " of " + service.key() + " stays in the volume "
                            + adopted.getOrDefault(1, NamedVolumes.ofFirstSlot(usual)));
        }
    }

    /** The anonymous volumes of Compose's containers, or else of tasks that were deployed without a volume at this target. */
    private SortedMap<Integer, String> ofContainers(Value service, String target) {
        SortedMap<Integer, String> bySlot = new TreeMap<>();
        Optional<RunningService> running = project.running(service);
        if (running.isPresent()) {
            // Slots are numbered from 1 in the containers' order, since the numbers of containers can have gaps.
            for (Map<String, String> volumes : new TreeMap<>(running.get().volumes()).values()) {
                volumes.forEach((path, name) -> {
                    if (normalized(path).equals(target)) {
                        bySlot.put(bySlot.size() + 1, name);
                    }
                });
            }
        } else if (project.deployed(service).hasReplicated() && !VolumePolicy.isScratch(target)
                && mountAt(project.deployed(service), target).isEmpty()) {
            for (Task task : project.nodes().tasksOf(project.name(service))) {
                volumeOf(task, target).ifPresent(name -> bySlot.put((int) task.getSlot(), name));
            }
        }
        return bySlot;
    }

    private Optional<String> volumeOf(Task task, String target) {
        String id = task.getStatus().getContainer().getContainerId();
        if (!id.matches("[0-9a-f]+")) {
            return Optional.empty();
        }
        return project.nodes().found("/containers/" + id + "/json").stream()
                .flatMap(reply -> GoJson.list(reply.json(), "Mounts").stream())
                .filter(mount -> normalized(GoJson.text(mount, "Destination")).equals(target))
                .map(mount -> GoJson.text(mount, "Name")).filter(NamedVolumes::isAnonymous).findFirst();
    }

    /** Adds the image volumes of the services in {@code volumes_from}. They replace the own image's, but no mount of the file. */
    private Value withVolumesFrom(Value service) {
        Value result = service;
        List<Value> own = ofImages.computeIfAbsent(project.name(service), _ -> new ArrayList<>());
        for (String entry : service.get("volumes_from").texts()) {
            String other = project.namespace().serviceName(entry.replaceFirst(":r[ow]$", ""));
            for (Value shared : ofImages.getOrDefault(other, List.of())) {
                Predicate<Value> sameTarget = mount -> target(mount).equals(target(shared));
                result = result.change("volumes", all -> all.filter(sameTarget.and(own::contains).negate()));
                if (result.get("volumes").list().stream().noneMatch(sameTarget)) {
                    own.add(shared.put("read_only", entry.endsWith(":ro")));
                    result = result.append("volumes", List.of(own.getLast()));
                }
            }
        }
        return result;
    }

    /** Labels a service that adopts anonymous volumes with their node. Nodes do not report such a volume before it has a record. */
    private Value marked(Value service) {
        if (service.get("volumes").list().stream()
                .noneMatch(mount -> adoptedKeys.contains(mount.get("source").text("")))) {
            return service;
        }
        Value result = service.byDefault("labels/" + ServiceSettings.ADOPTED_VOLUMES.key(), "true");
        List<String> nodes = project.nodesOf(service);
        boolean first = project.running(service).isPresent()
                || !ServiceSettings.ADOPTED_VOLUMES.isSet(project.deployed(service));
        if (first && nodes.size() > 1) {
            project.findings().warn(service, "only the replicas of " + service.key() + " on "
                    + project.nodeName(nodes.getFirst()) + " can keep the files of their anonymous volumes");
        }
        return first && !nodes.isEmpty() ? result.byDefault(ProjectMounts.FIRST_NODE, nodes.getFirst()) : result;
    }

    /**
     * The volumes of the image that running tasks lack. Only their containers have the files at those paths, and a restart could lose
     * them. A job and a change of ports get new tasks anyway.
     */
    Optional<Addition> addition(ServiceSpec wanted, ServiceSpec deployed) {
        String name = wanted.getAnnotations().getName();
        List<String> added = ofImages.getOrDefault(name, List.of()).stream().map(AnonymousVolumes::target)
                .filter(target -> mountAt(deployed, target).isEmpty()).toList();
        if (added.isEmpty() || project.nodes().tasksOf(name).isEmpty() || deployed.hasReplicatedJob()
                || deployed.hasGlobalJob()
                || !NormalForm.differences(wanted.getEndpoint(), deployed.getEndpoint()).isEmpty()) {
            return Optional.empty();
        }
        ServiceSpec.Builder without = wanted.toBuilder();
        without.getTaskBuilder().getContainerBuilder().removeLabels(ServiceSettings.ADOPTED_VOLUMES.key()).clearMounts()
                .addAllMounts(mounts(wanted).stream().filter(mount -> !added.contains(mount.getTarget())).toList());
        if (!ServiceSettings.FIRST_NODE.isSet(deployed)
                && !ownLabels.getOrDefault(name, Set.of()).contains(ServiceSettings.FIRST_NODE.key())) {
            without.getAnnotationsBuilder().removeLabels(ServiceSettings.FIRST_NODE.key());
        }
        return Optional.of(new Addition(without.build(), () -> {
            report.remove(name);
            project.findings().warn("service " + name + " loses the files in " + String.join(", ", added)
                    + " when its task is replaced; to keep them, list those paths under 'volumes' and deploy as an"
                    + " operator, which restarts the service once");
        }));
    }

    private static List<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList();
    }

    private static Optional<Mount> mountAt(ServiceSpec spec, String target) {
        return mounts(spec).stream().filter(mount -> normalized(mount.getTarget()).equals(target)).findFirst();
    }

    private static String target(Value mount) {
        return normalized(mount.get("target").text());
    }

    private static String normalized(String path) {
        return NamedVolumes.normalized("/" + path);
    }
}
