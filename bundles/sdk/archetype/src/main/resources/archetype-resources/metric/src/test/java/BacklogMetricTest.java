package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.tck.MetricSourceTck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Also runs the tests that every metric source has to pass. */
class BacklogMetricTest extends MetricSourceTck {

    @TempDir
    Path folder;

    @Override
    protected MetricSource open() {
        return new BacklogMetric();
    }

    @Override
    protected ScaledService measurable() {
        return new ScaledService("worker", folder.toString(), ResourceAmounts.NONE, ResourceAmounts.NONE, List.of());
    }

    @Test
    void countsTheFiles() throws Exception {
        Files.createFile(folder.resolve("order-1"));
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(1));
    }
}
