package io.osmia.itests.broken;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.SpecValidator;
import io.osmia.api.scheduling.TaskAware;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;

/** Prefers the nodes of the service {@code db}. Fails without its inputs, and on a label {@code acme.cost} that it does not validate. */
public final class CostStrategy implements SchedulingStrategy, LoadAware, TaskAware, SpecValidator {

    @Override
    public String name() {
        return "acme";
    }

    @Override
    public void validate(TaskGroup group) {
        if (group.image().endsWith(":beta")) {
            throw new IllegalArgumentException("image " + group.image() + " has no price");
        }
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        double cost = Double.parseDouble(group.serviceLabels().getOrDefault("acme.cost", "1"));
        return Comparator.comparingDouble(candidate -> {
            if (group.image().equals("osmia/host") && candidate.load().orElseThrow().memory() == 0) {
                throw new IllegalStateException("a real machine uses memory");
            }
            return candidate.tasks().services().contains("db") ? 0 : cost;
        });
    }
}
