package io.osmia.control.internal;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.osmia.roles.ClusterLoad;
import io.osmia.transport.Endpoints;
import io.osmia.wire.osmia.ListMachineLoadsRequest;
import io.osmia.wire.osmia.MachineLoad;
import io.osmia.wire.osmia.StatisticsGrpc;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.LoggerFactory;

/** Gets the load of the machines through this manager's API, so that a follower's request reaches the leader. */
@Component
public final class LoadsFromLeader implements ClusterLoad {

    private final Endpoints endpoints;

    @Activate
    public LoadsFromLeader(@Reference Endpoints endpoints) {
        this.endpoints = endpoints;
    }

    @Override
    public List<MachineLoad> measure() {
        ManagedChannel channel = endpoints.openHere();
        try {
            return StatisticsGrpc.newBlockingStub(channel).withDeadlineAfter(5, TimeUnit.SECONDS)
                    .listMachineLoads(ListMachineLoadsRequest.getDefaultInstance()).getLoadsList();
        } catch (StatusRuntimeException e) {
            LoggerFactory.getLogger(LoadsFromLeader.class).info("the load of the nodes could not be measured, so"
                    + " placement strategies work without it: {}",
                    e.getMessage());
            return List.of();
        } finally {
            channel.shutdownNow();
        }
    }
}
