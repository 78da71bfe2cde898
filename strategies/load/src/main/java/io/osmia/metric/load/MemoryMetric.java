package io.osmia.metric.load;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.ScaledService.TaskLoad;
import java.util.OptionalLong;
import org.osgi.service.component.annotations.Component;

/** Memory without caches. */
@Component(service = MetricSource.class)
public final class MemoryMetric extends UsageMetric {

    @Override
    public String name() {
        return "memory";
    }

    @Override
    long amount(ResourceAmounts amounts) {
        return amounts.memoryBytes();
    }

    @Override
    long defaultAmount() {
        return 0;
    }

    @Override
    OptionalLong used(TaskLoad task) {
        return task.memoryBytes();
    }
}
