package io.osmia.agent.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskStatistics;
import io.osmia.wire.osmia.TaskUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class UsageMeterTest {

    private static final Duration WINDOW = Duration.ofMillis(50);
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final AtomicInteger calls = new AtomicInteger();

    private static TaskStatistics.Usage usage(long cpuNanos) {
        OptionalLong none = OptionalLong.empty();
        return new TaskStatistics.Usage(Instant.EPOCH, OptionalLong.of(cpuNanos), OptionalLong.of(4096), none, none,
                none, none);
    }

    @Test
    void anAverageNeedsTwoReadingsUnlessItContinuesTheLastMeasurement() throws Exception {
        UsageMeter meter =
                new UsageMeter(_ -> usage(calls.incrementAndGet() * WINDOW.toNanos()), _ -> true, WINDOW, PATIENT);

        long began = System.nanoTime();
        TaskUsage first = meter.measure(List.of("a"), Set.of()).getFirst();
        long least = Math.round(1e9 * (double) WINDOW.toNanos() / (double) (System.nanoTime() - began));
        assertThat(first.getNanoCpus()).isBetween(least, 1_000_000_000L);
        assertThat(first.getMemoryBytes()).isEqualTo(4096);
        assertThat(first.hasPids()).isFalse();
        assertThat(calls).hasValue(2);

        assertThat(meter.measure(List.of("a"), Set.of()).getFirst().getNanoCpus()).isBetween(1L, 1_000_000_000L);
        assertThat(calls).hasValue(3);

        meter.measure(List.of("a"), Set.of("a"));
        assertThat(calls).hasValue(5);
    }

    @Test
    void aCounterThatFallsGivesNoAverage() throws Exception {
        UsageMeter meter = new UsageMeter(_ -> usage(100L - calls.incrementAndGet()), _ -> true, WINDOW, PATIENT);

        assertThat(meter.measure(List.of("a"), Set.of()).getFirst().hasNanoCpus()).isFalse();
    }

    @Test
    void aFailureConcernsOnlyItsTask() throws Exception {
        UsageMeter meter = new UsageMeter(id -> switch (id) {
            case "ended" -> throw ExecutorException.permanent("it does not run");
            case "bug" -> throw new IllegalStateException("oops");
            default -> usage(1);
        }, _ -> true, WINDOW, PATIENT);

        assertThat(meter.measure(List.of("ended", "bug", "well"), Set.of())).extracting(TaskUsage::getProblem)
                .containsExactly("it does not run", "the executor failed: java.lang.IllegalStateException: oops", "");
    }

    @Test
    void aSlowExecutorIsAskedForManyTasksAtOnce() throws Exception {
        CountDownLatch together = new CountDownLatch(8);
        UsageMeter meter = new UsageMeter(_ -> {
            together.countDown();
            together.await();
            return usage(1);
        }, _ -> true, WINDOW, PATIENT);

        assertThat(meter.counters(List.of("a", "b", "c", "d", "e", "f", "g", "h"))).allMatch(TaskUsage::hasCpuNanos);
    }

    @Test
    void aCallThatHangsIsNotRepeated() throws Exception {
        Semaphore release = new Semaphore(0);
        UsageMeter meter = new UsageMeter(_ -> {
            calls.incrementAndGet();
            release.acquireUninterruptibly();
            return usage(1);
        }, _ -> true, WINDOW, Duration.ofMillis(200));
        try {
            for (int round = 0; round < 3; round++) {
                assertThat(meter.counters(List.of("a")).getFirst().getProblem())
                        .isEqualTo("the executor did not answer in time");
            }
            assertThat(calls).hasValueLessThanOrEqualTo(1);
        } finally {
            release.release(3);
        }
    }
}
