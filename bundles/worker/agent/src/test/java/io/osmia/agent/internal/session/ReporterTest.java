package io.osmia.agent.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("reporter")
class ReporterTest {

    private final AtomicInteger told = new AtomicInteger();
    private final Reporter reporter = new Reporter(told::incrementAndGet);

    private static TaskStatus status(TaskState state) {
        return TaskStatus.newBuilder().setState(state).build();
    }

    @Test
    void onlyTheNewestStatusOfATaskWaits() {
        reporter.report("a", status(TaskState.PREPARING));
        reporter.report("b", status(TaskState.READY));
        reporter.report("a", status(TaskState.RUNNING));
        reporter.report("a", status(TaskState.STARTING));
        assertThat(reporter.take())
                .containsExactly(Map.entry("a", status(TaskState.RUNNING)), Map.entry("b", status(TaskState.READY)));
        assertThat(reporter.take()).isEmpty();
        assertThat(told).hasValue(3);
    }

    @Test // rule 6.11.11
    void whatIsRepeatedDoesNotReplaceWhatIsNew() {
        TaskStatus explained = status(TaskState.PREPARING).toBuilder().setErr("busy").build();
        reporter.report("a", explained);
        reporter.repeat(Map.of("a", status(TaskState.PREPARING), "b", status(TaskState.READY)));
        assertThat(reporter.take())
                .containsExactly(Map.entry("a", explained), Map.entry("b", status(TaskState.READY)));
    }

    @Test
    void whatDidNotArriveWaitsAgainUnlessSomethingNewerHasCome() {
        reporter.report("a", status(TaskState.STARTING));
        reporter.report("b", status(TaskState.STARTING));
        Map<String, TaskStatus> batch = reporter.take();
        reporter.report("a", status(TaskState.RUNNING));
        reporter.giveBack(batch);
        assertThat(reporter.take())
                .containsEntry("a", status(TaskState.RUNNING))
                .containsEntry("b", status(TaskState.STARTING));
    }

    @Test
    void whatDidNotArriveIsTakenFirst() {
        reporter.report("a", status(TaskState.STARTING));
        reporter.report("b", status(TaskState.STARTING));
        Map<String, TaskStatus> batch = reporter.take();
        reporter.report("c", status(TaskState.STARTING));
        reporter.giveBack(batch);
        assertThat(reporter.take(1)).containsOnlyKeys("a");
        assertThat(reporter.take(1)).containsOnlyKeys("b");
        assertThat(reporter.take()).containsOnlyKeys("c");
    }

    @Test
    void aTaskThatIsGoneBeforeItsReportFailedIsNotReportedAgain() {
        reporter.report("a", status(TaskState.RUNNING));
        reporter.report("b", status(TaskState.RUNNING));
        Map<String, TaskStatus> batch = reporter.take();
        reporter.forget("a");
        reporter.giveBack(batch);
        assertThat(reporter.take()).containsOnlyKeys("b");
    }

    @Test
    void aTaskThatIsGoneIsNotReported() {
        reporter.report("a", status(TaskState.RUNNING));
        reporter.forget("a");
        assertThat(reporter.take()).isEmpty();
    }

    @Test
    void tasksThatStartTogetherShareReportsAndTheLastOneDoesNotWait() {
        startTasks(100);
        assertThat(reporter.pause()).hasMillis(250);

        IntStream.range(3, 100).forEach(task -> reporter.report("t" + task, status(TaskState.RUNNING)));
        assertThat(reporter.pause()).hasMillis(30);

        reporter.forget("t2");
        reporter.report("t1", status(TaskState.RUNNING));
        assertThat(reporter.pause()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"t0, FAILED, ''", "t0, STARTING, no space", "withdrawn, RUNNING, ''"})
    void aFaultIsReportedAtOnceWhileOtherTasksStart(String task, TaskState state, String error) {
        startTasks(30);

        reporter.report(task, status(state).toBuilder().setErr(error).build());
        reporter.report("t1", status(TaskState.RUNNING));

        assertThat(reporter.pause()).isZero();
        reporter.take();
        assertThat(reporter.pause()).isPositive();
    }

    private void startTasks(int count) {
        IntStream.range(0, count).forEach(task -> reporter.report("t" + task, status(TaskState.STARTING)));
    }
}
