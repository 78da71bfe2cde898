package io.osmia.stack.internal.mounts;

import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.compose.LongForms;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.internal.mounts.MountedPath.Use;
import io.osmia.stack.internal.mounts.Place.Kind;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.StackSpecs;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rewrites the bind mounts of one deployment to their places, and keeps services with their data. */
public final class ProjectMounts {

    public static final String FIRST_NODE = "deploy/labels/" + ServiceSettings.FIRST_NODE.key();

    private final Namespace namespace;
    private final StackInput input;
    private final ClusterFacts cluster;
    private final Findings findings;
    private final StoredPlaces stored;
    private final List<MountedPath> paths = new ArrayList<>();
    private final Map<String, Place> chosen = new TreeMap<>();
    private final List<String> report = new ArrayList<>();
    private Value document;

    public ProjectMounts(Value document, Namespace namespace, StackInput input, ClusterFacts cluster,
            Findings findings) {
        this.document = document;
        this.namespace = namespace;
        this.input = input;
        this.cluster = cluster;
        this.findings = findings;
        this.stored = new StoredPlaces(namespace, cluster.places());
    }

    public Value resolve() {
        Map<String, List<Use>> uses = new TreeMap<>();
        for (Value service : document.get("services").map().values()) {
            ContainerSpec deployed =
                    cluster.services().getOrDefault(namespace.scoped(service.key()), Service.getDefaultInstance())
                            .getSpec().getTask().getContainer();
            data(service).filter(mount -> isBind(mount) && !mount.get("source").text().contains("{{"))
                    .forEach(mount -> uses
                            .computeIfAbsent(MountedPath.keyOf(mount), _ -> new ArrayList<>())
                            .add(new Use(service, mount, deployed)));
        }
        uses.forEach((key, all) -> paths.add(new MountedPath(key, all)));
        paths.forEach(path -> findings.attempt(() -> resolve(path)));
        findings.throwIfAny();
        document.get("services").map().values().stream().filter(service -> firstNode(service).isSet())
                .forEach(this::spreadFirstNode);
        return document;
    }

    /** A line for each mounted path, after {@link #resolve}. */
    public List<String> report() {
        return report;
    }

    private static boolean isBind(Value mount) {
        return mount.get("type").text("").equals("bind");
    }

    private static Stream<Value> data(Value service) {
        return service.get("volumes").list().stream().filter(mount -> mount.has(LongForms.PROJECT_PATH)
                || (mount.has("source") && !PathState.isOfSystem(mount.get("source").text())));
    }

    private void resolve(MountedPath path) {
        Optional<Place> known = stored.find(path)
                .map(place -> new PlaceChoice(path, false, cluster, findings).ofStored(place, namespace));
        if (known.isPresent() && path.isOfProject() && !path.isReadOnly() && path.storedMounts().findAny().isEmpty()) {
            requireSameData(path, known.get());
        }
        LocalFiles local = known.map(Place::isVolume).orElse(true) ? local(path) : LocalFiles.ABSENT;
        if (known.map(Place::hasFiles).orElse(!local.state().hasContent()) && !local.canBeUploaded()
                && path.wasUploaded(namespace)) {
            throw path.at().problem(path + " was uploaded with the stack, but here "
                    + (local.problem().isEmpty() ? "it is missing or empty" : local.problem())
                    + "; put its files there, or remove the mount");
        }
        Place place = known.or(() -> withinAnother(path, local)).orElseGet(() -> choose(path, local));
        if (place.kind() == Kind.VOLUME && local.state().hasContent()) {
            findings.warn(path.at(), "tasks do not see the files of " + path + " here, since it is a volume; after"
                    + " 'osmia config rm " + stored.name(path, place) + "' they replace the volume");
        }
        if (input.source() instanceof TreeFiles tree && path.isOfProject() && !place.isVolume() && !place.hasFiles()
                && !tree.list(Path.of(path.source())).stream().allMatch(PathState::isPlaceholder)) {
            throw path.at()
                    .problem("tasks would not see the files of " + path
                            + ", since they mount a path of their node; " + (path.isReadOnly() ? "" : "with ':ro' and ")
                            + "after"
                            + " 'osmia config rm " + stored.name(path, place) + "' these files take its place");
        }
        warnOfUnusedCopy(path, place);
        chosen.put(path.key(), place);
        stored.config(path, place).ifPresent(config -> define("configs", config));
        path.uses().forEach(use -> change(use.service().key(), service -> mounted(service, use, path, place, local)));
        report.add("mount " + path + " " + describe(path, place, local, known.isEmpty()));
    }

    /** Refuses a stored place that is out of date: since the stack was removed, the project has moved, or a node with its data has joined. */
    private void requireSameData(MountedPath path, Place known) {
        String forget = "'osmia config rm " + stored.name(path, known) + "'";
        String former = known.isVolume() ? "the volume " + namespace.scoped(stored.key(path))
                : known.path() + (known.nodeId().isEmpty() ? "" : " on " + cluster.nodeName(known.nodeId()));
        PathState here = local(path).state();
        if (here.hasContent() && !known.hasFiles()) {
            List<String> holders =
                    cluster.paths().apply(path.source()).where(here::equals).stream().map(Node::getId).toList();
            boolean same = path.source().equals(known.path())
                    && holders.stream()
                            .anyMatch(node -> List.of("", node).contains(known.nodeId())
                                    || cluster.hasRecord(node, known.path()));
            if (!holders.isEmpty() && !same) {
                throw path.at()
                        .problem(path + " has files in " + path.source() + " on " + cluster.nodeName(holders.getFirst())
                                + ", but the stack's data was in " + former + "; to use these files, run " + forget
                                + " and deploy again; to keep the previous data, rename " + path + " here");
            }
        }
        if (known.path().endsWith("/" + path.key()) && !path.source().equals(known.path())) {
            String project = known.path().substring(0, known.path().length() - path.key().length());
            if (cluster.paths().apply(project).where(state -> state.kind() == PathState.Kind.ABSENT).stream()
                    .anyMatch(node -> node.getId().equals(known.nodeId()))) {
                throw path.at().problem(
                        path + " was in " + former + ", and that project is gone; put it back, or run " + forget
                                + " and deploy from its new folder");
            }
        }
    }

    /** Warns if tasks mount another copy of the path than this checkout's, which they would see under Compose. */
    private void warnOfUnusedCopy(MountedPath path, Place place) {
        if (!path.isOfProject() || place.nodeId().isEmpty() || !input.source().equals(FileSource.LOCAL)) {
            return;
        }
        PathState here = PathState.of(Path.of(path.source()));
        if (here.hasContent() && cluster.paths().apply(place.path()).where(state -> !state.equals(here)).stream()
                .anyMatch(node -> node.getId().equals(place.nodeId()))) {
            findings.warn(path.at(), "the files of " + path + " here are not deployed: tasks mount " + place.path()
                    + " on " + cluster.nodeName(place.nodeId())
                    + "; change them there, or add ':ro' and run 'osmia config rm "
                    + stored.name(path, place) + "' to upload them with each deployment");
        }
    }

    private LocalFiles local(MountedPath path) {
        if (path.isOfProject() && input.source() instanceof TreeFiles tree) {
            return TreeMounts.read(tree, path);
        }
        return path.isOfProject() ? LocalFiles.read(input.source(), Path.of(path.source())) : LocalFiles.ABSENT;
    }

    private Place choose(MountedPath path, LocalFiles local) {
        boolean enclosesData = paths.stream()
                .anyMatch(inner -> inner.source().startsWith(path.source() + "/") && !inner.isSettings(local(inner)));
        PlaceChoice choice = new PlaceChoice(path, enclosesData, cluster, findings);
        return path.isOfProject()
                ? choice.ofProject(local, input.source().workingFolder().resolve(input.folder()).normalize(),
                        stored.projects())
                : choice.ofMachine();
    }

    /** The place of a folder inside another mounted folder, which it has to share. Sorting has resolved the outer one first. */
    private Optional<Place> withinAnother(MountedPath path, LocalFiles local) {
        if (!path.isOfProject() || local.isFile() || path.mustExist()) {
            return Optional.empty();
        }
        return chosen.entrySet().stream()
                .filter(outer -> path.key().startsWith(outer.getKey() + "/")
                        && outer.getValue().kind() != Kind.UPLOADED)
                .findFirst().map(outer -> {
                    if (outer.getValue().isVolume()) {
                        throw path.at().problem(path + " is within the mounted " + outer.getKey()
                                + ", which does not exist on any node; use absolute paths, or deploy first from a copy of the project on a node");
                    }
                    return new Place(Kind.CREATED_FOLDER, outer.getValue().nodeId(),
                            outer.getValue().path() + path.key().substring(outer.getKey().length()));
                });
    }

    private Value mounted(Value service, Use use, MountedPath path, Place place, LocalFiles local) {
        Value mount = use.mount();
        Value result = service.change("volumes", mounts -> mounts.filter(other -> !other.equals(mount)));
        if (place.hasFiles()) {
            result = result.append("secrets", local.files().stream().filter(file -> !isHidden(use, file))
                    .map(file -> secret(use, path, file)).toList());
        }
        if (place.isVolume()) {
            define("volumes", mount.child(stored.key(path), null));
            return result.append("volumes",
                    List.of(mount.without("bind").put("type", "volume").put("source", stored.key(path))));
        }
        if (place.kind() == Kind.UPLOADED) {
            // A read-only tmpfs hides the image's files as a bind mount does, and makes a write fail instead of getting lost.
            Value folder = mount.with(null).put("type", "tmpfs").put(mount.get("target")).put("read_only", true);
            return local.isFile() ? result
                    : result.append("volumes", List.of(folder.put(folder.get("tmpfs").put("mode", 0755))));
        }
        result = result.append("volumes", List.of(mount.put("source", place.path())
                .put(StackSpecs.CREATES_SOURCE, place.kind() == Kind.CREATED_FOLDER)));
        return place.nodeId().isEmpty() ? result : onNode(result, path, place);
    }

    /** Whether another mount of the service lies over this file of a folder. */
    private static boolean isHidden(Use use, LocalFiles.Entry file) {
        return use.service().get("volumes").list().stream()
                .map(other -> new Use(use.service(), other, use.stored()).target())
                .anyMatch(other -> other.startsWith(use.target() + "/")
                        && (use.target() + file.below() + "/").startsWith(other + "/"));
    }

    /** Sends the service to the path's node. A label suffices for data that the cluster tracks; other paths need a constraint. */
    private Value onNode(Value service, MountedPath path, Place place) {
        if (!firstNode(service).text(place.nodeId()).equals(place.nodeId())) {
            findings.warn(path.at(), path + " was found on another node than other data of " + service.key()
                    + "; its tasks need all data on one node");
        }
        Value result = service.byDefault(FIRST_NODE, place.nodeId());
        if (!path.isReadOnly() && (place.kind() != Kind.FILE || followsItsData(service))) {
            return result;
        }
        if (!cluster.nodeNames().containsKey(place.nodeId())) {
            throw path.at()
                    .problem(path + " was on a node that has left; after 'osmia config rm " + stored.name(path, place)
                            + "', the next deployment looks for it again");
        }
        String constraint = "node.id==" + place.nodeId();
        return result.change("deploy", deploy -> deploy.get("placement").get("constraints").texts().contains(constraint)
                ? deploy
                : deploy.put(deploy.get("placement").append("constraints", List.of(path.at().with(constraint)))));
    }

    static boolean followsItsData(Value service) {
        Value deploy = service.get("deploy");
        return !deploy.get("mode").text("").startsWith("global")
                && !deploy.get("labels").get(ServiceSettings.VOLUMES.key()).text("").equals("disposable");
    }

    private Value secret(Use use, MountedPath path, LocalFiles.Entry file) {
        Value secret = use.mount().child(path.secret(namespace, file.below()), null);
        // A secret cannot be empty, but the result of its template can.
        define("secrets", file.size() > 0 ? secret.put("file", file.path().toString())
                : secret.put("content", "{{\"\"}}").put("template_driver", "golang"));
        Value reference =
                secret.put("source", secret.key()).put("target", use.target() + file.below()).put("mode", file.mode());
        input.expanded(reference::size);
        // Only a file that not all may read keeps its owner, since owners differ between machines.
        return file.isPublic() ? reference
                : reference.put("uid", Integer.toUnsignedString(file.uid())).put("gid",
                        Integer.toUnsignedString(file.gid()));
    }

    private static Value firstNode(Value service) {
        return service.get("deploy").get("labels").get(ServiceSettings.FIRST_NODE.key());
    }

    /** Gives the same first node to the services that share a volume with this one. One that starts earlier would take it elsewhere. */
    private void spreadFirstNode(Value service) {
        for (String name : document.get("services").map().keySet()) {
            Value other = document.get("services").get(name);
            if (!firstNode(other).isSet() && !Collections.disjoint(sources(service), sources(other))) {
                change(name, sharing -> sharing.byDefault(FIRST_NODE, firstNode(service)));
                spreadFirstNode(document.get("services").get(name));
            }
        }
    }

    private static List<String> sources(Value service) {
        return data(service).map(mount -> mount.get("source").text()).toList();
    }

    private void change(String name, UnaryOperator<Value> change) {
        Value changed = change.apply(document.get("services").get(name));
        define("services", changed);
    }

    private void define(String section, Value definition) {
        document = document.put(document.get(section).put(definition));
    }

    private String describe(MountedPath path, Place place, LocalFiles local, boolean fresh) {
        String files = local.files().size() + (local.files().size() == 1 ? " file" : " files");
        String volume = (fresh ? "the new volume " : "the volume ") + namespace.scoped(stored.key(path));
        String node = cluster.nodeName(place.nodeId());
        boolean created = place.kind() == Kind.CREATED_FOLDER;
        return switch (place.kind()) {
            case UPLOADED -> "is uploaded: " + files + ", read-only"
                    + (path.isReadOnly() ? "" : "; add ':rw' if tasks write to it");
            case VOLUME -> "stays in " + volume;
            case VOLUME_WITH_FILES ->
                "is uploaded: " + files + ", read-only; further files stay in " + volume;
            case FILE, FOLDER, CREATED_FOLDER -> node.isEmpty()
                    ? "is a bind mount on the node of its task" + (created ? ", which creates it" : "")
                    : "stays in " + place.path() + ", " + (!fresh ? "now" : created ? "new" : "found") + " on "
                            + node;
        };
    }
}
