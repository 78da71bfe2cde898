package io.osmia.deployments.internal;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.api.notification.ProblemReports;
import io.osmia.control.Answers;
import io.osmia.control.Founded;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.OtherData;
import io.osmia.control.calls.StoreAccess;
import io.osmia.dispatcher.TaskOutput;
import io.osmia.localvolumes.SlotBackups;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.roles.RouteTraffic;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.loop.StoreLoop;
import io.osmia.wire.osmia.CancelDeploymentRequest;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentRequest;
import io.osmia.wire.osmia.DeploymentsGrpc;
import io.osmia.wire.osmia.FindOtherDataRequest;
import io.osmia.wire.osmia.FindOtherDataResponse;
import io.osmia.wire.osmia.ListDeploymentsRequest;
import io.osmia.wire.osmia.ListDeploymentsResponse;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Deployments} and the {@link DeploymentDriver}, on the leader. */
@Component(service = BindableService.class, immediate = true)
public final class DeploymentService extends DeploymentsGrpc.DeploymentsImplBase {

    private static final Duration LONGEST_CALL = Duration.ofSeconds(25);
    private static final Refusal NO_ANSWER =
            new Refusal(Status.Code.UNAVAILABLE, "the leader is busy or has changed; try again with the same id");

    private final DeploymentParts parts;
    private final DeploymentWatches watches;
    private final DeploymentDriver driver;
    private final StoreLoop loop;
    private final Set<Runnable> aborts = ConcurrentHashMap.newKeySet();

    /** @param founded delays activation until the cluster object exists */
    @Activate
    public DeploymentService(@Reference Founded founded, @Reference Leadership leadership,
            @Reference PlacementRules placement,
            @Reference Policies policies, @Reference SlotBackups backups, @Reference TaskOutput output,
            @Reference RouteTraffic traffic, @Reference ProblemReports reports,
            @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        parts = new DeploymentParts(new StoreAccess(store, leadership.term(), clock, ids), placement, policies, backups,
                output, traffic);
        watches = new DeploymentWatches(store::view);
        driver = new DeploymentDriver(parts, problems -> reports.report("deployments", problems), watches::send);
        loop = new StoreLoop("deployments", store, clock, driver).start();
    }

    @Override
    public void submitDeployment(SubmitDeploymentRequest request, StreamObserver<Deployment> answer) {
        Answers.unary(request, _ -> onLoop(() -> driver.submit(request)), answer);
    }

    @Override
    public void findOtherData(FindOtherDataRequest request, StreamObserver<FindOtherDataResponse> answer) {
        Answers.unary(request, _ -> {
            Submissions.checkSize(request.getWritesCount());
            return FindOtherDataResponse.newBuilder()
                    .addAllFindings(new OtherData(parts.access(), request.getWritesList()).find()).build();
        }, answer);
    }

    @Override
    public void cancelDeployment(CancelDeploymentRequest request, StreamObserver<Deployment> answer) {
        String reason = request.getReason().isEmpty() ? "it was cancelled" : request.getReason();
        Answers.unary(request, _ -> onLoop(() -> driver.cancel(find(request.getStack(), request.getId()), reason)),
                answer);
    }

    @Override
    public void getDeployment(DeploymentRequest request, StreamObserver<Deployment> answer) {
        Answers.unary(request, _ -> find(request.getStack(), request.getId()), answer);
    }

    @Override
    public void listDeployments(ListDeploymentsRequest request, StreamObserver<ListDeploymentsResponse> answer) {
        Answers.unary(request, _ -> ListDeploymentsResponse.newBuilder()
                .addAllDeployments(request.hasStack() ? ofStack(request.getStack()) : latest()).build(), answer);
    }

    @Override
    public void watchDeployment(DeploymentRequest request, StreamObserver<Deployment> answer) {
        try {
            watches.open(DeploymentRecords.of(request.getStack(), find(request.getStack(), request.getId()).getId()),
                    (ServerCallStreamObserver<Deployment>) answer);
        } catch (RefusedException e) {
            answer.onError(e.refusal().status().asRuntimeException());
        }
    }

    private List<Deployment> ofStack(String stack) {
        return parts.access().scope().hasStack(stack)
                ? DeploymentRecords.ofStack(parts.view(), stack).stream().map(StoredDeployment::getDeployment)
                        .toList()
                : List.of();
    }

    private List<Deployment> latest() {
        return DeploymentRecords.stacks(parts.access().view()).stream().filter(stack -> !stack.isEmpty())
                .flatMap(stack -> ofStack(stack).reversed().stream().limit(1))
                .map(DeploymentService::brief)
                .toList();
    }

    private static Deployment brief(Deployment whole) {
        Deployment.Builder brief = whole.toBuilder().clearChanges().clearTakenBack().clearMounts();
        if (brief.hasFailure()) {
            brief.getFailureBuilder().clearOutput();
        }
        return brief.build();
    }

    private Deployment find(String stack, String id) {
        return ofStack(stack).reversed().stream().filter(deployment -> id.isEmpty() || deployment.getId().equals(id))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("deployment", Lines.cut((id + " of stack " + stack).strip()))
                        .exception());
    }

    /** Runs the work on the driver's thread, as the current caller. It is skipped if the call has given up before. */
    private Deployment onLoop(Supplier<Deployment> work) {
        CompletableFuture<Deployment> result = new CompletableFuture<>();
        Runnable abort = () -> result.completeExceptionally(NO_ANSWER.exception());
        aborts.add(abort);
        loop.post(Context.current().fork().wrap(() -> {
            try {
                if (!result.isDone()) {
                    result.complete(work.get());
                }
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
                if (!(e instanceof RefusedException)
                        && !(e instanceof StoreException refusal && !refusal.reason().passes())) {
                    throw e; // the driver starts again from the stored records
                }
            }
        }));
        try {
            return result.orTimeout(LONGEST_CALL.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : NO_ANSWER.exception();
        } finally {
            aborts.remove(abort);
        }
    }

    @Deactivate
    void stop() {
        loop.close();
        aborts.forEach(Runnable::run);
        watches.close();
    }
}
