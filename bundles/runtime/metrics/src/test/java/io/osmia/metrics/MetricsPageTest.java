package io.osmia.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListProblemsResponse;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.ServiceHealth;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Task;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the table of the manual's page about metrics. */
class MetricsPageTest {

    private static final Path PAGE = Path.of("../../../distribution/docs/metrics.md");
    private static final String MARKER = "<!-- MetricsPageTest -->\n";

    @Test
    void thePageShowsAllMetrics() throws IOException {
        List<MetricSnapshot> more = new ArrayList<>(new LogDelays().snapshot());
        more.add(new SchedulingDelay().snapshot());
        more.addAll(HealthMetrics.of(ListProblemsResponse.newBuilder().addProblems(Concern.getDefaultInstance())
                .addServices(ServiceHealth.getDefaultInstance()).build()));
        more.addAll(TaskMetrics.of(
                Map.of(Task.getDefaultInstance(), TaskUsage.newBuilder().setCpuNanos(1).setMemoryBytes(1).build())));
        more.addAll(RouteMetrics.of(Map.of("shop.example.org", RequestCounts.getDefaultInstance())));
        String table =
                Gauges.of(Optional.empty(), true, true, Optional.empty(), more).stream().map(MetricsPageTest::row)
                        .collect(Collectors.joining("", MARKER + "| name | meaning |\n| --- | --- |\n", ""));
        String wanted = Files.readString(PAGE).replaceFirst(MARKER + "(\\|.*\n)*", Matcher.quoteReplacement(table));
        if (Boolean.getBoolean("osmia.reference.write")) {
            Files.writeString(PAGE, wanted);
        }

        assertThat(wanted).contains(MARKER);
        assertThat(PAGE).as("-Dosmia.reference.write=true updates the page").hasContent(wanted);
    }

    private static String row(MetricSnapshot metric) {
        String suffix = switch (metric) {
            case CounterSnapshot _ -> "_total";
            case InfoSnapshot _ -> "_info";
            default -> "";
        };
        String labels = metric.getDataPoints().stream().flatMap(point -> point.getLabels().stream()).map(Label::getName)
                .distinct().collect(Collectors.joining(", "));
        return "| `" + metric.getMetadata().getName() + suffix + (labels.isEmpty() ? "" : "{" + labels + "}") + "` | "
                + metric.getMetadata().getHelp() + (metric instanceof HistogramSnapshot ? " (histogram)" : "") + " |\n";
    }
}
