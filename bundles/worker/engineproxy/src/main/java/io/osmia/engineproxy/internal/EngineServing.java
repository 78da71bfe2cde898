package io.osmia.engineproxy.internal;

import io.grpc.Channel;
import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.SessionCall;
import io.osmia.agent.TaskFreezes;
import io.osmia.agent.WaitingCalls;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.volumes.VolumeReports;
import io.osmia.roles.ManagerLink;
import io.osmia.roles.WorkerRole;
import io.osmia.settings.node.NodeSettings;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.osmia.LocalData;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves the engine of this node while there is a session. The calls share it, since it knows the containers' networks. */
@Component(immediate = true)
public final class EngineServing implements ManagerLink {

    private final OpenTransfers transfers = new OpenTransfers();
    private final SessionCall requests;
    private final SessionCall containers;
    private final SessionCall volumes;

    @Activate
    public EngineServing(@Reference WorkerRole role, @Reference NodeSettings settings,
            @Reference ContainerRuntime runtime, @Reference TaskFreezes freezes) {
        NodeEngine engine = new NodeEngine(role.nodeId(), settings.hostname(), runtime);
        ContainerWork work = new ContainerWork(engine);
        requests = requests(engine, transfers);
        AtomicReference<List<LocalData>> told = new AtomicReference<>(List.of());
        volumes = new SessionCall(manager -> VolumeReports.begin(manager, engine, runtime, freezes, told));
        containers = new SessionCall(manager -> ContainerReports.begin(manager, role.nodeId(), engine, work));
    }

    /** Answers {@code osmia.v1.Engines}. */
    static SessionCall requests(NodeEngine engine, OpenTransfers transfers) {
        return new SessionCall(manager -> WaitingCalls.begin(
                EnginesGrpc.newStub(manager)::attend,
                callId -> RequestHandler.answer(callId, manager, engine, transfers)));
    }

    @Override
    public void up(Channel manager) {
        requests.up(manager);
        containers.up(manager);
        volumes.up(manager);
    }

    @Override
    public void down(Channel manager) {
        requests.down(manager);
        containers.down(manager);
        volumes.down(manager);
    }

    @Deactivate
    void stop() {
        requests.close();
        transfers.close();
        containers.close();
        volumes.close();
    }
}
