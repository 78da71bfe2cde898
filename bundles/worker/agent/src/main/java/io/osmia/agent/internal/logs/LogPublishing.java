package io.osmia.agent.internal.logs;

import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.Worker;
import io.osmia.wire.swarmkit.LogBrokerGrpc;
import io.osmia.wire.swarmkit.LogBrokerGrpc.LogBrokerStub;

/** Publishes the output of this node's tasks to the leader's log broker, while there is a session (rule 9.1). */
public final class LogPublishing {

    private LogPublishing() {}

    public static SessionCall of(String nodeId, Worker worker, ExecutorRegistry executors) {
        return new SessionCall(manager -> {
            LogBrokerStub leader = LogBrokerGrpc.newStub(manager);
            return SubscriptionStream.begin(
                    leader,
                    subscription -> LogPublisher.begin(nodeId, worker, executors, subscription, leader));
        });
    }
}
