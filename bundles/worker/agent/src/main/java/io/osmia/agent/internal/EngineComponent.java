package io.osmia.agent.internal;

import io.osmia.agent.internal.engine.EngineServing;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.session.SessionCall;
import io.osmia.roles.NodeSettings;
import io.osmia.roles.WorkerRole;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Passes the requests of the cluster's Docker API to the container engine of this node. */
@Component(service = {}, immediate = true)
public final class EngineComponent {

    private final AgentComponent agent;
    private final List<SessionCall> calls;

    @Activate
    public EngineComponent(@Reference AgentComponent agent, @Reference ExecutorRegistry executors,
            @Reference WorkerRole role, @Reference NodeSettings settings) {
        this.agent = agent;
        EngineServing serving = new EngineServing(role.nodeId(), settings.hostname(), executors);
        calls = List.of(serving.requests(), serving.containers());
        calls.forEach(agent.agent()::addLinkListener);
    }

    @Deactivate
    void stop() {
        calls.forEach(agent.agent()::removeLinkListener);
        calls.forEach(SessionCall::close);
    }
}
