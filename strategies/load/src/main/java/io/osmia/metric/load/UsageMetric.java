package io.osmia.metric.load;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.api.scaling.ScaledService.TaskLoad;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Adds up the usage of one resource by all tasks, in percent of the reservation of one task, or else of its limit. */
abstract class UsageMetric implements MetricSource {

    /** The amount of this resource among the amounts; 0 for none. */
    abstract long amount(ResourceAmounts amounts);

    /** The amount that counts as 100 % without a reservation and a limit; 0 if there is none. */
    abstract long defaultAmount();

    abstract OptionalLong used(TaskLoad task);

    @Override
    public final String unit() {
        return "%";
    }

    @Override
    public final boolean readsUsage() {
        return true;
    }

    @Override
    public final Reading measure(ScaledService service) {
        OptionalLong whole = LongStream.of(amount(service.reservations()), amount(service.limits()), defaultAmount())
                .filter(amount -> amount > 0)
                .findFirst();
        if (whole.isEmpty() || service.tasks().isEmpty()) {
            return Reading
                    .missing(whole.isEmpty() ? "the tasks have neither a reservation nor a limit" : "no task runs");
        }
        double sum = service.tasks().stream().mapToDouble(task -> (double) used(task).orElse(0)).sum();
        String gap = service.tasks().stream()
                .filter(task -> used(task).isEmpty())
                .findFirst()
                .map(task -> "no measurement for " + task.name()
                        + (task.problem().isEmpty() ? "" : ": " + task.problem()))
                .orElse("");
        return new Reading(100 * sum / (double) whole.getAsLong(), gap);
    }
}
