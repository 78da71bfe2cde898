package io.osmia.metric.load;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.ScaledService.TaskLoad;
import java.util.OptionalLong;
import org.osgi.service.component.annotations.Component;

/** Processor time. Without a reservation and a limit, 100 % is one core. */
@Component(service = MetricSource.class)
public final class ProcessorMetric extends UsageMetric {

    @Override
    public String name() {
        return "cpu";
    }

    @Override
    long amount(ResourceAmounts amounts) {
        return amounts.nanoCpus();
    }

    @Override
    long defaultAmount() {
        return 1_000_000_000;
    }

    @Override
    OptionalLong used(TaskLoad task) {
        return task.nanoCpus();
    }
}
