package io.osmia.autoscaler.internal;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.pluginhost.Attempts;
import io.osmia.pluginhost.WatchedAttempts;
import io.osmia.settings.Autoscale;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.osgi.framework.Version;
import static org.assertj.core.api.Assertions.assertThat;

class MetricSourcesTest {

    private static final Autoscale.Target QUEUE = new Autoscale.Target("queue", 10);
    private static final ScaledService WEB =
            new ScaledService("web", "", ResourceAmounts.NONE, ResourceAmounts.NONE, List.of());

    private final AtomicInteger calls = new AtomicInteger();

    private MetricSource source(Supplier<Reading> readings) {
        return new MetricSource() {
            @Override
            public String name() {
                return "queue";
            }

            @Override
            public Reading measure(ScaledService service) {
                calls.incrementAndGet();
                return readings.get();
            }
        };
    }

    @SuppressWarnings("NullAway") // a plugin may break its contract
    static Stream<Supplier<Reading>> aSourceThatKeepsFailingForOneServiceServesTheOthers() {
        return Stream.of(() -> null, () -> Reading.of(Double.NaN), () -> Reading.of(-1), () -> {
            throw new NoClassDefFoundError("Queue");
        });
    }

    @ParameterizedTest
    @MethodSource
    void aSourceThatKeepsFailingForOneServiceServesTheOthers(Supplier<Reading> fault) {
        MetricSources sources = new MetricSources(Attempts.DIRECT);
        sources.add(source(() -> calls.get() <= 5 ? fault.get() : Reading.of(7)), new Version(1, 0, 0), 1);
        for (int period = 0; period < 5; period++) {
            assertThat(sources.measure(QUEUE, WEB).reading().gap()).startsWith("queue@1.0.0 failed: ");
        }
        ScaledService other = new ScaledService("other", "", ResourceAmounts.NONE, ResourceAmounts.NONE, List.of());
        assertThat(sources.measure(QUEUE, other).reading()).isEqualTo(Reading.of(7));
        assertThat(sources.trouble(1)).isEmpty();
    }

    @Test
    void aSourceThatHangsIsSetAsideAtOnce() {
        Semaphore release = new Semaphore(0);
        try (WatchedAttempts attempts = new WatchedAttempts("test", Duration.ofSeconds(1))) {
            MetricSources sources = new MetricSources(attempts);
            sources.add(source(() -> {
                release.acquireUninterruptibly();
                return Reading.of(0);
            }), new Version(1, 0, 0), 1);

            assertThat(sources.measure(QUEUE, WEB).reading().gap())
                    .isEqualTo("queue@1.0.0 did not return within 1000 ms");
            assertThat(sources.measure(QUEUE, WEB).reading().gap()).endsWith("it is not used until it is replaced");
            assertThat(calls).hasValueLessThan(2);

            sources.add(source(() -> Reading.of(7)), new Version(1, 0, 1), 2);
            assertThat(sources.measure(QUEUE, WEB).reading()).isEqualTo(Reading.of(7));
        } finally {
            release.release();
        }
    }

    @Test
    void anUnknownMetricIsMissing() {
        MetricSources sources = new MetricSources(Attempts.DIRECT);
        sources.add(source(() -> Reading.of(7)), new Version(1, 0, 0), 1);

        assertThat(sources.measure(new Autoscale.Target("qeue", 1), WEB).reading())
                .isEqualTo(Reading.missing("the leader has no such metric source; available: [queue]"));
    }
}
