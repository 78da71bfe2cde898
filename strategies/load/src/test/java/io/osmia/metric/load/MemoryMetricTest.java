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

class MemoryMetricTest extends MetricSourceTck {

    @Override
    protected MetricSource open() {
        return new MemoryMetric();
    }

    @Override
    protected ScaledService measurable() {
        return new ScaledService("web", "", ResourceAmounts.NONE, new ResourceAmounts(0, 400, Map.of(), Map.of()),
                List.of(new TaskLoad("web.1", OptionalLong.empty(), OptionalLong.of(300), "")));
    }

    @Test
    void percentIsOfTheLimit() throws Exception {
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(75));
    }
}
