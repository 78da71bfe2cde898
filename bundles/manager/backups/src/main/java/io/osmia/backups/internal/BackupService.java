package io.osmia.backups.internal;

import com.google.common.base.Throwables;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.Channels;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.Membership;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.ClusterBackupsGrpc;
import io.osmia.wire.osmia.ClusterBackupsGrpc.ClusterBackupsBlockingStub;
import io.osmia.wire.osmia.ClusterBackupsRequest;
import io.osmia.wire.osmia.ClusterBackupsResponse;
import io.osmia.wire.osmia.ManagerBackups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the schedule of this manager, and serves {@code osmia.v1.ClusterBackups}. */
@Component(service = {BindableService.class, BackupService.class}, immediate = true)
public final class BackupService extends ClusterBackupsGrpc.ClusterBackupsImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

    static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration LISTING = Duration.ofSeconds(5);
    private static final Duration WORKING = Duration.ofMinutes(9);
    private static final ClusterBackupsRequest LOCAL = ClusterBackupsRequest.newBuilder().setLocal(true).build();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Leadership leadership;

    private final String nodeId;
    private final Membership membership;
    private final Channels channels;
    private final LocalBackups local;

    /** Platform threads, because a backup computes for seconds. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("backups").factory());

    private final Ticker writing;
    private final Ticker copying;

    @Activate
    public BackupService(@Reference ManagerRole role, @Reference Store store, @Reference Membership membership,
            @Reference Channels channels, @Reference NodeSettings settings, @Reference Clock clock) {
        this.nodeId = role.nodeId();
        this.membership = membership;
        this.channels = channels;
        local = new LocalBackups(settings.stateDir(), role.clusterId(), store, () -> Optional.ofNullable(leadership),
                clock);
        writing = new Ticker(Thread.ofPlatform().daemon(), "backups", PERIOD, () -> local.write(false));
        copying = new Ticker(Thread.ofPlatform().daemon(), "backup-copies", PERIOD, () -> local.copy(false));
    }

    @Override
    public void listBackups(ClusterBackupsRequest request, StreamObserver<ClusterBackupsResponse> answer) {
        reply(answer, ownStatus(), request.getLocal() ? List.of() : othersStatus());
    }

    @Override
    public void verifyBackups(ClusterBackupsRequest request, StreamObserver<ClusterBackupsResponse> answer) {
        work(request, answer, local::verify, other -> other.verifyBackups(LOCAL));
    }

    @Override
    public void writeBackups(ClusterBackupsRequest request, StreamObserver<ClusterBackupsResponse> answer) {
        work(request, answer, local::now, other -> other.writeBackups(LOCAL));
    }

    private void work(ClusterBackupsRequest request, StreamObserver<ClusterBackupsResponse> answer,
            Callable<ManagerBackups.Builder> here,
            Function<ClusterBackupsBlockingStub, ClusterBackupsResponse> elsewhere) {
        Future<ManagerBackups.Builder> own = threads.submit(here);
        List<ManagerBackups> others = request.getLocal() ? List.of() : askOthers(WORKING, elsewhere);
        try {
            reply(answer, own.get(WORKING.toSeconds(), TimeUnit.SECONDS).setNodeId(nodeId).build(), others);
        } catch (ExecutionException e) {
            answer.onError(
                    Status.FAILED_PRECONDITION.withDescription(Throwables.getRootCause(e).getMessage()).asException());
        } catch (TimeoutException | InterruptedException e) {
            answer.onError(Status.ABORTED.withDescription("the manager has not finished the backup command in time;"
                    + " see 'osmia cluster backup ls'")
                    .asException());
        }
    }

    private static void reply(StreamObserver<ClusterBackupsResponse> answer, ManagerBackups own,
            List<ManagerBackups> others) {
        Unary.answer(answer, ClusterBackupsResponse.newBuilder().addManagers(own).addAllManagers(others).build());
    }

    boolean awaitsFirstCopy() {
        return local.awaitsFirstCopy();
    }

    ManagerBackups ownStatus() {
        return local.status().setNodeId(nodeId).build();
    }

    List<ManagerBackups> othersStatus() {
        return askOthers(LISTING, other -> other.listBackups(LOCAL));
    }

    private List<ManagerBackups> askOthers(Duration timeLimit,
            Function<ClusterBackupsBlockingStub, ClusterBackupsResponse> call) {
        return membership.members().stream().filter(member -> !member.nodeId().equals(nodeId)).map(member -> {
            ManagedChannel channel = channels.open(member.address(), Credentials.MANAGER_NAME);
            try {
                return call.apply(ClusterBackupsGrpc.newBlockingStub(channel)
                        .withDeadlineAfter((member.reachable() ? timeLimit : LISTING).toSeconds(), TimeUnit.SECONDS))
                        .getManagers(0);
            } catch (StatusRuntimeException e) {
                return ManagerBackups.newBuilder().setNodeId(member.nodeId()).setUnreachable(reason(e)).build();
            } finally {
                channel.shutdownNow();
            }
        }).toList();
    }

    private static String reason(StatusRuntimeException failure) {
        if (RefusalCode.BUNDLE_MISSING.is(failure)) {
            return String.valueOf(failure.getStatus().getDescription());
        }
        return "it does not answer: " + failure.getMessage();
    }

    /** Waits, because a demotion deletes the backups next. */
    @Deactivate
    void stop() throws InterruptedException {
        threads.shutdownNow();
        copying.close();
        if (!writing.closeWithin(PERIOD) || !copying.closeWithin(PERIOD)
                || !threads.awaitTermination(PERIOD.toSeconds(), TimeUnit.SECONDS)) {
            LOG.warn("backups: a backup or a copy is still being written");
        }
    }
}
