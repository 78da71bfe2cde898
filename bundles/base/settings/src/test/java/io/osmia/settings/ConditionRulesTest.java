package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Displacement;
import io.osmia.model.TaskRole;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionRulesTest {
    private record Around(NodeStatus.State nodeState, TaskRole role, boolean isKept, boolean isEvicted)
            implements ConditionRules.Surroundings {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            READY    | READY   |                   | WAITING
            STARTING | READY   |                   | STARTING
            STARTING | DOWN    |                   | LOST
            RUNNING  | READY   |                   | READY
            RUNNING  | READY   | probed            | UNREADY
            RUNNING  | READY   | probed passes     | READY
            RUNNING  | UNKNOWN | probed            | UNREADY
            RUNNING  | UNKNOWN |                   | UNCONFIRMED
            RUNNING  | READY   | unobserved        | UNCONFIRMED
            RUNNING  | READY   | unconfirmed       | UNCONFIRMED
            RUNNING  | UNKNOWN | preview           | STANDBY
            RUNNING  | DOWN    |                   | LOST
            RUNNING  | DOWN    | kept              | KEPT
            RUNNING  | DOWN    | kept probed       | KEPT_IDLE
            RUNNING  | DOWN    | kept preview      | KEPT_IDLE
            RUNNING  | DOWN    | kept withdrawn    | LOST
            RUNNING  | READY   | evicted           | EVICTED
            RUNNING  | READY   | victim            | EVICTED
            RUNNING  | READY   | evicted probed    | UNREADY
            RUNNING  | READY   | evicted withdrawn | WITHDRAWN
            RUNNING  | DOWN    | stopped           | STOPPING
            PENDING  | READY   | stopped           | ENDED
            FAILED   | READY   |                   | ENDED
            """)
    void theFactsGiveOneCondition(TaskState state, NodeStatus.State node, @Nullable String words,
            TaskCondition expected) {
        List<String> facts = words == null ? List.of() : List.of(words.split(" "));
        Around around = new Around(node, facts.contains("preview") ? TaskRole.PREVIEW : TaskRole.LIVE,
                facts.contains("kept"), facts.contains("evicted"));

        assertThat(ConditionRules.of(task(state, facts), around)).isEqualTo(expected);
    }

    @Test
    void aTaskWhoseMachineShutsDownIsNotUp() {
        assertThat(ConditionRules.reported(task(TaskState.RUNNING, List.of("withdrawn"))).isUp()).isFalse();
    }

    private static Task task(TaskState state, List<String> facts) {
        Task.Builder task = Task.newBuilder().setNodeId("a").setDesiredState(TaskState.RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(state));
        for (String fact : facts) {
            switch (fact) {
                case "probed" ->
                    task.getSpecBuilder().getContainerBuilder().putLabels(ProbeResults.READY_LABEL, "tcp://:80");
                case "passes" -> task.setStatus(new ProbeResults(true, List.of()).in(task.getStatus()));
                case "unobserved" -> task.setStatus(Unobserved.marked(task.getStatus(), "no executor"));
                case "unconfirmed" -> task.setStatus(Unconfirmed.set(task.getStatus(), true));
                case "withdrawn" -> task.setStatus(Interruptions.withdrawn(task.getStatus(), "it shuts down"));
                case "stopped" -> task.setDesiredState(TaskState.SHUTDOWN);
                default -> {}
            }
        }
        return facts.contains("victim") ? Displacement.givingWay(task.build(), Task.getDefaultInstance())
                : task.build();
    }
}
