package io.osmia.overview.internal;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.ManagerRole;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Store;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.WatchConvergenceRequest;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Convergence} on every manager, from its own copy of the state. */
@Component(service = BindableService.class)
public final class ConvergenceServer extends ConvergenceGrpc.ConvergenceImplBase {

    private final Store store;
    private final PlacementRules placement;

    // all below: guarded by this
    private @Nullable ConvergenceLoop loop;
    private boolean stopped;

    /** @param manager only its presence counts */
    @Activate
    public ConvergenceServer(
            @Reference ManagerRole manager, @Reference Store store, @Reference PlacementRules placement) {
        this(store, placement);
    }

    ConvergenceServer(Store store, PlacementRules placement) {
        this.store = store;
        this.placement = placement;
    }

    @Override
    public void watchConvergence(WatchConvergenceRequest request, StreamObserver<ServiceConvergence> observer) {
        ConvergenceCall call =
                new ConvergenceCall(request.getServiceId(), (ServerCallStreamObserver<ServiceConvergence>) observer);
        if (request.getServiceId().isEmpty()) {
            call.fail(Status.INVALID_ARGUMENT.withDescription("service_id is empty; give the full id of a service"));
        } else if (!add(call)) {
            call.fail(ConvergenceLoop.STOPPING);
        }
    }

    /** A loop ends with its last call, so a manager that nobody asks does not read commits for this. */
    private synchronized boolean add(ConvergenceCall call) {
        if (!stopped && (loop == null || !loop.add(call))) {
            loop = ConvergenceLoop.start(store, placement, call);
        }
        return !stopped;
    }

    @Deactivate
    synchronized void stop() {
        stopped = true;
        if (loop != null) {
            loop.stop();
        }
    }
}
