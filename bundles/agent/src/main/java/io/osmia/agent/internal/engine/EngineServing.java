package io.osmia.agent.internal.engine;

import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.session.SessionCall;
import io.osmia.agent.internal.session.WaitingCalls;
import io.osmia.wire.osmia.EnginesGrpc;

/** Serves {@code osmia.v1.Engines} on this node while there is a session. */
public final class EngineServing {

    private EngineServing() {}

    public static SessionCall of(String nodeId, String hostname, ExecutorRegistry executors) {
        NodeEngine engine = new NodeEngine(nodeId, hostname, executors);
        return new SessionCall(manager -> WaitingCalls.begin(
                EnginesGrpc.newStub(manager)::attend, callId -> RequestHandler.answer(callId, manager, engine)));
    }

    /** Reports the containers of this node, and carries out the leader's orders for them. */
    public static SessionCall containers(String nodeId, String hostname, ExecutorRegistry executors) {
        NodeEngine engine = new NodeEngine(nodeId, hostname, executors);
        ContainerWork work = new ContainerWork(engine);
        return new SessionCall(manager -> ContainerReports.begin(manager, nodeId, engine, work));
    }
}
