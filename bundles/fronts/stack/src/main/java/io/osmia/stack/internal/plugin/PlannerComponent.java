package io.osmia.stack.internal.plugin;

import io.grpc.ManagedChannel;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.client.trial.StackPlanner;
import org.osgi.service.component.annotations.Component;

/** Offers stacks to the bundle that runs controllers. */
@Component
public final class PlannerComponent implements StackPlanner {

    @Override
    public StackPlan plan(ManagedChannel channel, StackRequest request) {
        return new ControllerPlan(channel, request);
    }
}
