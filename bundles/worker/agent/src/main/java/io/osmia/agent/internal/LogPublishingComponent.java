package io.osmia.agent.internal;

import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.logs.LogPublishing;
import io.osmia.roles.WorkerRole;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Publishes the output of this node's tasks to the leader's log broker. */
@Component(service = {}, immediate = true)
public final class LogPublishingComponent {

    private final AgentComponent agent;
    private final SessionCall publishing;

    @Activate
    public LogPublishingComponent(
            @Reference WorkerRole role, @Reference AgentComponent agent, @Reference ExecutorRegistry executors) {
        this.agent = agent;
        publishing = LogPublishing.of(role.nodeId(), agent.agent().worker(), executors);
        agent.agent().addLinkListener(publishing);
    }

    @Deactivate
    void stop() {
        agent.agent().removeLinkListener(publishing);
        publishing.close();
    }
}
