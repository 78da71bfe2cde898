package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorNeed;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.DockerFolders;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node with Podman must have those of Docker's folders that the task mounts (rule 4.2.6).
 *
 * @param sources the task's mount sources in Docker's data root
 */
record MountFilter(List<String> sources, ExecutorNeed need) implements Filter {

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        List<String> sources = new ArrayList<>();
        for (Mount mount : task.getSpec().getContainer().getMountsList()) {
            if (mount.getType() == Mount.Type.BIND && !mount.getBindOptions().getCreatemountpoint()
                    && isIn(DockerFolders.ROOT, mount.getSource())) {
                sources.add(mount.getSource());
            }
        }
        return sources.isEmpty() ? Optional.empty() : Optional.of(new MountFilter(sources, need));
    }

    private static boolean isIn(String folder, String path) {
        return (path + "/").startsWith(folder + "/");
    }

    @Override
    public String name() {
        return "mount";
    }

    @Override
    public boolean passes(NodeState node) {
        return absent(node).findAny().isEmpty();
    }

    private Stream<String> absent(NodeState node) {
        String folders = need.choose(node.executors().claims())
                .filter(executor -> executor.kind().equals(DockerFolders.EXECUTOR))
                .map(_ -> node.node().getDescription().getEngine().getLabelsOrDefault(DockerFolders.ABSENT, ""))
                .orElse("");
        return Stream.of(folders.split(","))
                .filter(folder -> !folder.isEmpty())
                .flatMap(folder -> sources.stream().filter(source -> isIn(folder, source)));
    }

    @Override
    public String explain(List<NodeState> failing) {
        String absent = failing.stream().flatMap(this::absent).distinct().collect(Collectors.joining(" or "));
        return Filter.on("mount source " + absent + " does not exist with Podman", failing);
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
