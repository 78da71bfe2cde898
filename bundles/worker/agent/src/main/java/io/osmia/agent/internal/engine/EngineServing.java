package io.osmia.agent.internal.engine;

import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.session.SessionCall;
import io.osmia.agent.internal.session.WaitingCalls;
import io.osmia.wire.osmia.EnginesGrpc;

/** Serves the engine of this node while there is a session. Both calls share it, since it knows the containers' networks. */
public final class EngineServing {

    private final String nodeId;
    private final NodeEngine engine;

    public EngineServing(String nodeId, String hostname, ExecutorRegistry executors) {
        this.nodeId = nodeId;
        this.engine = new NodeEngine(nodeId, hostname, executors);
    }

    /** Answers {@code osmia.v1.Engines}. */
    public SessionCall requests() {
        return new SessionCall(manager -> WaitingCalls.begin(
                EnginesGrpc.newStub(manager)::attend, callId -> RequestHandler.answer(callId, manager, engine)));
    }

    /** Reports the containers of this node, and carries out the leader's orders for them. */
    public SessionCall containers() {
        ContainerWork work = new ContainerWork(engine);
        return new SessionCall(manager -> ContainerReports.begin(manager, nodeId, engine, work));
    }
}
