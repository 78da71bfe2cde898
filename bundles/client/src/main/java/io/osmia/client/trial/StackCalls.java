package io.osmia.client.trial;

import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.RollBackStackRequest;
import io.osmia.wire.osmia.StackResponse;
import java.util.function.LongConsumer;

/**
 * The service of the bundle {@value StackPlanner#BUNDLE} that answers {@code osmia.v1.Stacks}. The client has the caller's rights.
 * {@code memory} gets each further amount of heap that the call needs, in bytes, and may end the call by an exception.
 */
public interface StackCalls {

    StackResponse plan(DeployStackRequest request, OsmiaClient client, LongConsumer memory);

    StackResponse deploy(DeployStackRequest request, OsmiaClient client, LongConsumer memory);

    StackResponse rollBack(RollBackStackRequest request, OsmiaClient client, LongConsumer memory);
}
