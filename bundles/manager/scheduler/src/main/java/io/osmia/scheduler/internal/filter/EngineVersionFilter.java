package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The container engine of the node must know the fields of the task (rule 4.2.7). Its executor checks that again. */
record EngineVersionFilter(List<Field> fields, ExecutorNeed need) implements Filter {

    /**
     * @param docker the first major version of Docker that has the field
     * @param podman whether it works with Podman
     */
    record Field(String name, int docker, boolean podman) {

        boolean isUnknownTo(String kind, String version) {
            String major = version.split("\\.", 2)[0];
            return switch (kind) {
                case "docker" -> major.matches("[0-9]{1,4}") && Integer.parseInt(major) < docker;
                case "podman" -> !podman;
                default -> false;
            };
        }
    }

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        ContainerSpec container = task.getSpec().getContainer();
        List<Field> fields = new ArrayList<>();
        if (!Times.of(container.getHealthcheck().getStartInterval()).isZero()) {
            fields.add(new Field("healthcheck.start_interval", 25, true));
        }
        for (Mount mount : container.getMountsList()) {
            Mount.BindOptions bind = mount.getBindOptions();
            if (bind.getCreatemountpoint()) {
                boolean plain = bind.toBuilder().clearCreatemountpoint().build().getSerializedSize() == 0
                        && !(mount.getSource() + mount.getTarget()).contains(":");
                // Osmia's nodes create the source of a plain one with any Docker.
                if (!plain) {
                    fields.add(new Field("a bind mount that creates its source", 23, true));
                }
            }
            if (bind.getReadonlynonrecursive() || bind.getReadonlyforcerecursive()) {
                fields.add(new Field("the recursion of a read-only mount", 25, true));
            }
            if (!mount.getVolumeOptions().getSubpath().isEmpty()) {
                fields.add(new Field("the subpath of a volume", 26, false));
            }
        }
        return fields.isEmpty() ? Optional.empty() : Optional.of(new EngineVersionFilter(fields, need));
    }

    @Override
    public String name() {
        return "engine-version";
    }

    @Override
    public boolean passes(NodeState node) {
        return refusal(node).isEmpty();
    }

    /** A stock Docker Engine has no such label, and takes the task as it does in swarm mode. */
    private Optional<String> refusal(NodeState node) {
        String kind = need.choose(node.executors().claims()).map(ExecutorClaims::kind).orElse("");
        String version =
                node.node().getDescription().getEngine().getLabelsOrDefault(ExecutorClaims.ENGINE_VERSION + kind, "");
        return fields.stream().filter(field -> field.isUnknownTo(kind, version))
                .findFirst()
                .map(field -> field.name() + " needs Docker " + field.docker() + " or later, not " + kind + " "
                        + version);
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.byReason(failing, this::refusal);
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
