package io.osmia.stack.internal.mounts;

import io.osmia.client.engine.NodePath;
import io.osmia.stack.internal.mounts.Place.Kind;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Chooses the place of a mounted path for which the cluster remembers none, or no node.
 *
 * @param enclosesData whether tasks write below the path through another mount
 */
record PlaceChoice(MountedPath path, boolean enclosesData, ClusterFacts cluster, Findings findings) {

    /** The place with its present node. Before the first task there is no record, so the path is looked for again. */
    Place ofStored(Place stored, Namespace namespace) {
        if (stored.isVolume()) {
            return stored;
        }
        String node = cluster.recordedNode(stored.path(), namespace).orElse(stored.nodeId());
        if (node.equals(StoredPlaces.RECORDED)) {
            node = cluster.deployedNode(stored.path()).orElseGet(() -> holderOf(stored.path()));
        }
        return new Place(stored.kind(), node, stored.path());
    }

    /** The id of the node that has the path. Empty if there is none, or if the file's constraints choose among several. */
    private String holderOf(String source) {
        NodePath found = cluster.paths().apply(source);
        return found.holders().isEmpty() ? "" : onOneOf(found.holders(), found, source, "").nodeId();
    }

    /** The place of an absolute path, which is never uploaded. A deployed service keeps its mount as it is. */
    Place ofMachine() {
        Optional<Mount> stored = path.storedMounts().filter(mount -> mount.getSource().equals(path.key())).findFirst();
        if (stored.isPresent()) {
            return anywhere(stored.get().getBindOptions().getCreatemountpoint());
        }
        NodePath found = cluster.paths().apply(path.key());
        List<Node> holders = found.holders();
        if (holders.isEmpty()) {
            if (path.mustExist() && !found.states().isEmpty() && found.silent().isEmpty()) {
                throw path.at().problem(
                        "no node has " + path
                                + "; create it on one, or mount a file of the project, which is uploaded");
            }
            warnOfEmptyStart(found);
            return anywhere(!path.mustExist());
        }
        boolean choice = holders.size() > 1 && (path.isReadOnly() || holders.size() == found.states().size());
        return choice || path.isPlacedByFile() ? anywhere(false) : onOneOf(holders, found, path.key(), "");
    }

    private Place anywhere(boolean created) {
        return new Place(created ? Kind.CREATED_FOLDER : Kind.FOLDER, "", path.key());
    }

    /**
     * @param project its folder; not absolute for uploaded files
     * @param earlier see {@link StoredPlaces#projects}
     */
    Place ofProject(LocalFiles local, Path project, List<Path> earlier) {
        if (local.canBeUploaded() && path.isSettings(local) && !enclosesData) {
            warnOfReplacedData();
            return new Place(Kind.UPLOADED);
        }
        // The stack may have been deployed without Compose mode, from another folder.
        Optional<String> deployed = path.storedMounts().filter(mount -> mount.getType() == Mount.Type.BIND)
                .map(Mount::getSource)
                .filter(source -> source.endsWith("/" + path.key().replaceFirst("^(~/|(\\.\\./)+)", ""))).findFirst();
        String source = deployed.orElseGet(() -> local.state().hasContent() ? path.source() : sourceAmong(earlier));
        NodePath found = cluster.paths().apply(source);
        if (!found.where(PathState::hasContent).isEmpty()) {
            return onOneOf(found.holders(), found, source, deployed.isPresent() ? "" : local.state().identity());
        }
        if (deployed.isPresent() && (found.states().isEmpty() || !found.silent().isEmpty())) {
            return new Place(Kind.FOLDER, "", source);
        }
        Place place = local.state().hasContent() ? onlyHere(local) : empty(local, project);
        warnOfEmptyStart(found);
        return place;
    }

    private String sourceAmong(List<Path> projects) {
        return projects.stream().map(project -> project.resolve(path.key()).normalize().toString())
                .filter(source -> !cluster.paths().apply(source).where(PathState::hasContent).isEmpty()).findFirst()
                .orElse(path.source());
    }

    private Place onOneOf(List<Node> holders, NodePath found, String source, String identity) {
        List<Node> own = holders.stream()
                .filter(node -> !identity.isEmpty() && state(found, node).identity().equals(identity)).toList();
        Node first = (own.isEmpty() ? holders : own).getFirst();
        Kind kind = state(found, first).kind() == PathState.Kind.FILE ? Kind.FILE : Kind.FOLDER;
        boolean copies = own.isEmpty() && state(found, first).hasContent()
                && holders.stream().anyMatch(node -> !state(found, node).equals(state(found, first)));
        if (holders.size() > 1 && path.isPlacedByFile()) {
            return new Place(kind, "", source);
        }
        if (copies && !path.isReadOnly()) {
            throw path.at().problem(source + " has files on " + names(holders)
                    + "; choose the node with deploy.placement.constraints, or rename the other copies");
        }
        return new Place(kind, first.getId(), source);
    }

    private static PathState state(NodePath found, Node node) {
        return Objects.requireNonNull(found.states().get(node));
    }

    private Place onlyHere(LocalFiles local) {
        if (local.canBeUploaded() && path.isSettings(local)) {
            findings.warn(path.at(),
                    path + " does not exist on any node, so it does not show the files that tasks write below it;"
                            + " if it has to, copy the project to a node and deploy from there");
            return new Place(Kind.UPLOADED);
        }
        if (local.isFile() ? !local.canBeUploaded() || path.isDeclaredWritable() : !local.isAllText()) {
            throw path.at().problem(path + " does not exist on any node, and cannot be uploaded: "
                    + (local.canBeUploaded() ? "tasks may write to it; add ':ro' to the mount if they only read it"
                            : local.problem() + "; put it into the image")
                    + ", or copy the project to a node and deploy once from there");
        }
        findings.warn(path.at(),
                path + " does not exist on any node, so tasks cannot change its current files; if they have to, copy the project"
                        + " to a node and deploy from there");
        return new Place(local.isFile() ? Kind.UPLOADED : Kind.VOLUME_WITH_FILES);
    }

    private Place empty(LocalFiles local, Path project) {
        if (!project.isAbsolute() && (path.mustExist() || path.isReadOnly())) {
            throw path.at().problem(
                    path + " was not uploaded; add it to the further files, or use 'osmia stack up' for a folder");
        }
        if (path.mustExist() && local.state().kind() == PathState.Kind.ABSENT) {
            throw path.at().problem(path + " does not exist; create it, or remove the mount");
        }
        if (path.isReadOnly() && !enclosesData) {
            findings.warn(path.at(),
                    path + " is empty, so tasks see an empty folder; deploy again after you have added files");
            return new Place(Kind.UPLOADED);
        }
        return cluster.paths().apply(project.toString()).where(state -> state.equals(PathState.of(project))).stream()
                .filter(node -> node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
                        && !path.isPlacedByFile())
                .map(node -> new Place(Kind.CREATED_FOLDER, node.getId(), path.source())).findFirst()
                .orElse(new Place(Kind.VOLUME));
    }

    private void warnOfEmptyStart(NodePath found) {
        if (!found.silent().isEmpty()) {
            findings.warn(path.at(),
                    path + " is assumed to be new; " + names(found.silent()) + " did not answer, and may have it");
        }
        warnOfReplacedData();
    }

    private void warnOfReplacedData() {
        path.storedMounts()
                .filter(mount -> !mount.getReadonly() && !mount.getSource().isEmpty()
                        && !mount.getSource().equals(path.source()))
                .forEach(mount -> findings.warn(path.at(), path + " is new, and replaces " + mount.getSource()
                        + ", whose data stays on its node"));
    }

    private String names(List<Node> nodes) {
        return nodes.stream().map(node -> cluster.nodeName(node.getId())).collect(Collectors.joining(" and "));
    }
}
