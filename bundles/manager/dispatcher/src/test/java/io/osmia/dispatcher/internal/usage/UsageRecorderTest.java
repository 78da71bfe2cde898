package io.osmia.dispatcher.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.osmia.UsageSample;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageRecorderTest {

    private static final long TERM = 1;

    private Instant now = Instant.EPOCH;
    private int readings;
    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private UsageRecorder recorder = recorder(false);

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"3, 10", "120, 5", "300, 2", "301, 0"})
    void theFirstRequestFindsSamplesThatCostAtMostOneReadingASecond(int tasks, int samples) {
        run(tasks);

        pass(Duration.ofMinutes(10));

        assertThat(history()).hasSize(samples);
        assertThat(readings).isEqualTo(tasks * samples).isLessThanOrEqualTo(600);
    }

    @ParameterizedTest
    @CsvSource({"301, 180", "1001, 0"})
    void aRequestRaisesTheRateForAnHour(int tasks, int rounds) {
        run(tasks);
        history();

        pass(Duration.ofHours(2));

        assertThat(readings).isEqualTo(tasks * rounds);
        assertThat(history()).isEmpty();
    }

    @Test
    void theMeasurementOfAnotherCallerServesOneRound() {
        run(2);
        recorder.offer(Map.of("t0", memory(10)));

        pass(Duration.ofMinutes(2));

        assertThat(history()).extracting(UsageSample::getMemoryBytes).containsExactly(11L, 2L);
        assertThat(readings).isEqualTo(3);
    }

    @Test
    void onDemandTasksAreMeasuredOnlyInTheHourAfterARequest() {
        recorder = recorder(true);
        run(1);

        pass(Duration.ofHours(1));
        assertThat(history()).isEmpty();
        pass(Duration.ofHours(2));

        assertThat(readings).isEqualTo(Duration.ofHours(1).dividedBy(UsageRecorder.PERIOD));
    }

    private UsageRecorder recorder(boolean onDemand) {
        return new UsageRecorder(store, (tasks, _) -> {
            readings += tasks.size();
            return tasks.stream().collect(Collectors.toMap(Task::getId, _ -> memory(1)));
        }, () -> now, onDemand);
    }

    private static TaskUsage memory(long bytes) {
        return TaskUsage.newBuilder().setMemoryBytes(bytes).build();
    }

    private void run(int tasks) {
        store.requireTerm(TERM);
        store.update(TERM, tx -> tx.create(Table.SERVICES, Service.newBuilder().setId("web").build()));
        for (int i = 0; i < tasks; i++) {
            Task task = Task.newBuilder().setId("t" + i).setServiceId("web").setDesiredState(TaskState.RUNNING)
                    .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING)).build();
            store.update(TERM, tx -> tx.create(Table.TASKS, task));
        }
    }

    private void pass(Duration time) {
        for (long i = 0; i < time.dividedBy(UsageRecorder.PERIOD); i++) {
            now = now.plus(UsageRecorder.PERIOD);
            recorder.recordIfDue();
        }
    }

    private List<UsageSample> history() {
        return recorder.history(ListUsageRequest.newBuilder().addServiceIds("web").build(), store.view());
    }
}
