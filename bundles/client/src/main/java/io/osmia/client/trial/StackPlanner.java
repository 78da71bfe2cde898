package io.osmia.client.trial;

import io.grpc.ManagedChannel;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;

/** The service of the bundle {@value #BUNDLE}, through which a node plans the stacks of controllers. */
public interface StackPlanner {

    String BUNDLE = "io.osmia.stack";

    /** @param channel has the rights for the request; the plan shuts it down when it is closed */
    StackPlan plan(ManagedChannel channel, StackRequest request);
}
