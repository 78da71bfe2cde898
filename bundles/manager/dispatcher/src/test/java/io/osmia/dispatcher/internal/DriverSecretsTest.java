package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.secrets.SecretValue;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Secrets whose values come from a driver instead of the store (rule 6.9.8). */
class DriverSecretsTest extends DispatcherScene {

    @BeforeEach
    void aSecretWithADriver() {
        Secret.Builder secret = Objects.secret("s").toBuilder();
        secret.getSpecBuilder().getDriverBuilder().setName("vault");
        Objects.create(store, Objects.node("n", NodeStatus.State.READY), secret.build());
    }

    private static Task task(String id, TaskState state) {
        return Objects.using(Objects.task(id, "n", state), List.of("s"), List.of());
    }

    /** Answers the oldest request to a secret driver. */
    private void answer(String value, boolean reusable) {
        questions.removeFirst().answer()
                .accept(new SecretValue.Present(ByteString.copyFromUtf8(value), reusable, false));
        simulation.settle();
    }

    private void refuse() {
        questions.removeFirst().answer().accept(new SecretValue.Missing("sealed"));
        simulation.settle();
    }

    private static List<String> said(AssignmentsMessage message) {
        return message.getChangesList().stream().map(DriverSecretsTest::said).sorted().toList();
    }

    private static String said(AssignmentChange change) {
        String sign = change.getAction() == AssignmentAction.REMOVE ? "-" : "+";
        Secret secret = change.getAssignment().getSecret();
        return change.getAssignment().hasTask()
                ? sign + change.getAssignment().getTask().getId()
                : (sign + secret.getId() + " " + secret.getSpec().getData().toStringUtf8()).strip();
    }

    /** An agent removes running tasks that the first assignments message lacks. */
    @Test
    void theFirstMessageWaitsForTheDriver() {
        Objects.create(store, task("a", TaskState.RUNNING));
        begin();
        RecordingSink<AssignmentsMessage> assignments = follow("n", register("n"));
        Objects.create(store, task("b", TaskState.ASSIGNED));
        simulation.settle();
        assertThat(assignments.messages).isEmpty();
        assertThat(questions).extracting(question -> question.task().getId()).containsExactly("a", "b");

        answer("hunter2", true);
        assertThat(assignments.messages).hasSize(1);
        assertThat(assignments.last().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
        assertThat(said(assignments.last())).containsExactly("+a", "+s hunter2");
        answer("hunter3", true);
        assertThat(said(assignments.last())).containsExactly("+b", "+s hunter3");
    }

    @Test
    void otherTasksDoNotWait() {
        begin();
        RecordingSink<AssignmentsMessage> assignments = follow("n", register("n"));
        Objects.create(store, task("a", TaskState.ASSIGNED), Objects.task("b", "n", TaskState.ASSIGNED));
        simulation.settle();
        assertThat(said(assignments.last())).containsExactly("+b");
        answer("hunter2", true);
        assertThat(said(assignments.last())).containsExactly("+a", "+s hunter2");
        Objects.delete(store, "a");
        simulation.settle();
        assertThat(said(assignments.last())).containsExactly("-a", "-s");
    }

    @Test
    void aValueForOneTaskHasAnIdOfItsOwn() {
        begin();
        RecordingSink<AssignmentsMessage> assignments = follow("n", register("n"));
        Objects.create(store, task("a", TaskState.ASSIGNED));
        simulation.settle();
        answer("hunter2", false);
        assertThat(said(assignments.last())).containsExactly("+a", "+s.a hunter2");
        assertThat(assignments.last().getChangesList())
                .filteredOn(change -> change.getAssignment().hasSecret())
                .allMatch(change -> change.getAssignment().getSecret().getInternal());
        Objects.setState(store, "a", TaskState.FAILED);
        simulation.settle();
        assertThat(said(assignments.last())).containsExactly("-s", "-s.a");
    }

    @Test
    void aTaskIsSentWithTheReasonForAMissingValueAndLaterValuesAreSentOnceForAllTasks() {
        begin();
        RecordingSink<AssignmentsMessage> assignments = follow("n", register("n"));
        Objects.create(store, task("a", TaskState.ASSIGNED), task("b", TaskState.ASSIGNED));
        simulation.settle();
        refuse();
        assertThat(said(assignments.last())).containsExactly("+a", "+s.a.reason sealed");
        refuse();
        int before = assignments.messages.size();

        for (Question watch : watches) {
            watch.answer().accept(new SecretValue.Present(ByteString.copyFromUtf8("hunter2"), true, true));
            simulation.settle();
        }
        assertThat(assignments.messages).hasSize(before + 1);
        assertThat(said(assignments.last())).containsExactly("+s hunter2");

        dispatching.cancelled(assignments, simulation.now());
        assertThat(watches).isEmpty();
    }

    @Test
    void anAnswerThatNobodyNeedsAnyMoreIsDropped() {
        begin();
        RecordingSink<AssignmentsMessage> assignments = follow("n", register("n"));
        Objects.create(store, task("a", TaskState.ASSIGNED));
        simulation.settle();
        Objects.delete(store, "a");
        simulation.settle();
        int before = assignments.messages.size();
        answer("hunter2", true);
        dispatching.cancelled(assignments, simulation.now());
        simulation.advance(Duration.ofMinutes(1));
        assertThat(assignments.messages).hasSize(before);
    }
}
