package io.osmia.plans.internal;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.scheduler.PlacementRules;
import io.osmia.secrets.SecretDrivers;
import io.osmia.store.Store;
import io.osmia.store.machine.ForkedStore;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.HeapSize;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.osmia.TrialsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Trials}, on the leader. */
@Component(service = BindableService.class)
public final class TrialService extends TrialsGrpc.TrialsImplBase {

    /** Bytes that an object takes in the fork, besides its spec. */
    private static final int OBJECT = 1 << 10;

    private final StoreAccess real;
    private final PlacementRules placement;
    private final SecretDrivers drivers;
    private final Policies policies;

    @Activate
    public TrialService(
            @Reference Leadership leadership,
            @Reference PlacementRules placement,
            @Reference SecretDrivers drivers,
            @Reference Policies policies,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        this.real = new StoreAccess(store, leadership.term(), clock, ids);
        this.placement = placement;
        this.drivers = drivers;
        this.policies = policies;
    }

    @Override
    public StreamObserver<TrialRequest> run(StreamObserver<TrialResponse> responses) {
        Store fork = new ForkedStore(real.store().view(), real.clock());
        TrialCalls calls =
                new TrialCalls(new StoreAccess(fork, real.term(), real.clock(), real.ids()), placement, drivers,
                        policies);
        MemoryLease memory =
                MemoryBudget.PROCESS.lease(real.scope().limited() ? MemoryShare.VIEWERS : MemoryShare.OPERATORS);
        Context.current().addListener(_ -> memory.close(), Runnable::run);
        return new StreamObserver<>() {
            @Override
            public void onNext(TrialRequest request) {
                memory.await(OBJECT + HeapSize.of(request));
                responses.onNext(calls.run(request));
            }

            @Override
            public void onError(Throwable cancelled) {
                // The fork holds nothing but memory.
            }

            @Override
            public void onCompleted() {
                responses.onCompleted();
            }
        };
    }
}
