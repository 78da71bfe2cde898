package io.osmia.agent.internal;

import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.execs.ExecServing;
import io.osmia.agent.internal.hosting.ExecSessions;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs the programs of {@code osmia task exec} in the tasks of this node. */
@Component(service = {}, immediate = true)
public final class ExecComponent {

    private final AgentComponent agent;
    private final ExecSessions sessions;
    private final SessionCall programs;

    @Activate
    public ExecComponent(
            @Reference AgentComponent agent, @Reference ExecutorRegistry executors) {
        this.agent = agent;
        sessions = executors.sessions();
        programs = ExecServing.of(agent.agent().worker(), executors);
        agent.agent().addLinkListener(programs);
    }

    @Deactivate
    void stop() throws InterruptedException {
        agent.agent().removeLinkListener(programs);
        programs.close();
        sessions.endAll();
    }
}
