package io.osmia.agent.internal;

import io.osmia.agent.internal.execs.Programs;
import io.osmia.agent.internal.hosting.Executors;
import io.osmia.agent.internal.session.SessionCall;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs programs beside the tasks of this node, for clients of the leader. */
@Component(service = {}, immediate = true)
public final class ProgramsComponent {

    private final AgentComponent agent;
    private final SessionCall programs;

    @Activate
    public ProgramsComponent(
            @Reference AgentComponent agent, @Reference Executors executors) {
        this.agent = agent;
        programs = Programs.of(agent.agent().worker(), executors);
        agent.agent().link(programs);
    }

    @Deactivate
    void stop() {
        agent.agent().linkNoMore(programs);
        programs.close();
    }
}
