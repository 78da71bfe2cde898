package io.osmia.client.trial;

import io.grpc.ManagedChannel;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The service of the bundle {@value #BUNDLE}, through which a node plans the stacks of controllers. */
public interface StackPlanner {

    String BUNDLE = "io.osmia.stack";

    /**
     * @param channel has the rights for the request; the plan shuts it down when it is closed
     * @param operator asks the nodes for images and volumes, which a team may not
     */
    StackPlan plan(ManagedChannel channel, OsmiaClient operator, StackRequest request);

    /** See {@link io.osmia.client.plugin.ControllerContext#checksum}. */
    Optional<String> checksum(OsmiaClient client, StackRequest request);

    /** See {@link io.osmia.client.plugin.ControllerContext#variables}. */
    Map<String, String> variables(String text, Consumer<String> warnings);
}
