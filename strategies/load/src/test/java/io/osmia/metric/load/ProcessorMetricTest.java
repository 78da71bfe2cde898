package io.osmia.metric.load;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.api.scaling.ScaledService.TaskLoad;
import io.osmia.tck.MetricSourceTck;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ProcessorMetricTest extends MetricSourceTck {

    private static final TaskLoad HALF_A_CORE =
            new TaskLoad("web.1", OptionalLong.of(500_000_000), OptionalLong.of(0), "");

    private static ScaledService service(long reserved, long limit, TaskLoad... tasks) {
        return new ScaledService("web", "", new ResourceAmounts(reserved, 0, Map.of(), Map.of()),
                new ResourceAmounts(limit, 0, Map.of(), Map.of()), List.of(tasks));
    }

    @Override
    protected MetricSource open() {
        return new ProcessorMetric();
    }

    @Override
    protected ScaledService measurable() {
        return service(0, 0, HALF_A_CORE, HALF_A_CORE);
    }

    @Test
    void percentIsOfTheReservationOrElseTheLimitOrElseOneCore() throws Exception {
        assertThat(open().measure(service(250_000_000, 2_000_000_000, HALF_A_CORE))).isEqualTo(Reading.of(200));
        assertThat(open().measure(service(0, 2_000_000_000, HALF_A_CORE))).isEqualTo(Reading.of(25));
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(100));
    }

    @Test
    void aTaskWithoutAFigureIsNamed() throws Exception {
        TaskLoad starting = new TaskLoad("web.2", OptionalLong.empty(), OptionalLong.empty(), "it is STARTING");
        assertThat(open().measure(service(0, 0, HALF_A_CORE, starting)))
                .isEqualTo(new Reading(50, "no measurement for web.2: it is STARTING"));
    }
}
