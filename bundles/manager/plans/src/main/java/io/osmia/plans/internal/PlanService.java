package io.osmia.plans.internal;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.Refusal;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.secrets.SecretDrivers;
import io.osmia.store.Store;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlansGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.LoggerFactory;

/** {@code osmia.v1.Plans}, on the leader. Plans are computed one at a time, so they take at most one processor. */
@Component(service = BindableService.class)
public final class PlanService extends PlansGrpc.PlansImplBase {

    private static final int MOST_WAITING = 8;

    /** Includes the time that a plan waits for others. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MOST_WAITING), Thread.ofPlatform().daemon(true).name("plans").factory());
    private final Store store;
    private final Clock clock;
    private final DryRunPlacement placement;
    private final Function<StoreAccess, NodeCalls> nodeCalls;
    private final SecretDrivers drivers;
    private final Policies policies;

    /** @param leadership restricts the component to the leader, whose state is the latest */
    @Activate
    public PlanService(
            @Reference Leadership leadership,
            @Reference ManagerRole manager,
            @Reference Membership membership,
            @Reference MemberChanges members,
            @Reference DryRunPlacement placement,
            @Reference SecretDrivers drivers,
            @Reference Policies policies,
            @Reference Store store,
            @Reference Clock clock) {
        this.store = store;
        this.clock = clock;
        this.placement = placement;
        this.drivers = drivers;
        this.policies = policies;
        this.nodeCalls = fork -> new NodeCalls(fork, membership, members, manager.clusterId());
    }

    @Override
    public void getPlan(GetPlanRequest request, StreamObserver<GetPlanResponse> answer) {
        Clock steady = clock.steady();
        Instant end = steady.now().plus(TIME_LIMIT);
        Context call = Context.current();
        PlanChanges changes = new PlanChanges(placement, nodeCalls,
                fork -> new TrialCalls(fork, placement.rules(), drivers, policies), policies, Caller.isViewer());
        Planner planner = new Planner(changes, () -> {
            if (call.isCancelled() || thread.isShutdown() || steady.now().isAfter(end)) {
                throw new Refusal(Status.Code.RESOURCE_EXHAUSTED, thread.isShutdown()
                        ? "the leader has changed; try again"
                        : "the plan takes longer than " + TIME_LIMIT.toSeconds() + " s; plan a smaller change")
                        .exception();
            }
        });
        try {
            Runnable plan = call.wrap(() -> answer(planner, request, answer));
            thread.execute(plan);
            // The memory of the request is only counted until its call ends.
            call.addListener(_ -> thread.remove(plan), Runnable::run);
        } catch (RejectedExecutionException full) {
            answer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription(MOST_WAITING + " plans are waiting already; try again later")
                    .asRuntimeException());
        }
    }

    private void answer(Planner planner, GetPlanRequest request, StreamObserver<GetPlanResponse> answer) {
        try {
            Answers.unary(request, asked -> planner.plan(store.view(), clock.now(), asked), answer);
        } catch (RuntimeException defect) {
            // gRPC does not see an exception on this thread, and would leave the call open.
            LoggerFactory.getLogger(PlanService.class).error("a plan has failed", defect);
            answer.onError(Status.INTERNAL.withDescription("the plan has failed; the leader's log says why")
                    .asRuntimeException());
        }
    }

    @Deactivate
    void close() {
        thread.shutdown();
    }
}
