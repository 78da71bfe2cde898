package io.osmia.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.osmia.client.ConvergenceWait.Outcome;
import io.osmia.model.ServiceDefaults;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceConvergence.State;
import io.osmia.wire.osmia.WatchConvergenceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Waiting over the manager's stream. The shell's tests cover the polling of a manager without it. */
class ConvergenceWaitTest {

    private static final Service WEB = Service.newBuilder().setId("s1").build();

    /** The only message of each call that the client opens; the last one is repeated. */
    private final Deque<ServiceConvergence> answers = new ConcurrentLinkedDeque<>();

    private Instant now = Instant.EPOCH;
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).addService(new ConvergenceGrpc.ConvergenceImplBase() {
            @Override
            public void watchConvergence(WatchConvergenceRequest request, StreamObserver<ServiceConvergence> stream) {
                if (answers.isEmpty()) {
                    stream.onError(Status.NOT_FOUND.asRuntimeException());
                } else {
                    stream.onNext(answers.size() > 1 ? answers.remove() : answers.element());
                }
            }
        }).build().start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    /** The clock advances by a second whenever it is read. */
    private ConvergenceWait waitForWeb() {
        return OsmiaClient.over(channel)
                .withClock(() -> {
                    now = now.plusSeconds(1);
                    return now;
                }, time -> {})
                .waitFor(WEB)
                .timeout(Duration.ofSeconds(12));
    }

    private static ServiceConvergence.Builder state(State state) {
        return ServiceConvergence.newBuilder().setState(state);
    }

    @Test
    void aServiceHasConvergedAfterItsMonitorPeriodAndProgressIsReportedOnce() {
        answers.add(state(State.CONVERGED).build());
        List<ServiceConvergence> progress = new ArrayList<>();
        assertThat(waitForWeb().onProgress(progress::add).await().outcome()).isEqualTo(Outcome.CONVERGED);
        assertThat(now).isAfter(Instant.EPOCH.plus(ServiceDefaults.MONITOR));
        assertThat(progress).hasSize(1);
    }

    @Test
    void doesNotWatchTasksAgainThatTheirUpdateHasMonitored() {
        answers.add(state(State.CONVERGED).setSince(Times.of(Instant.EPOCH))
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.UpdateState.COMPLETED)
                        .setCompletedAt(Times.of(Instant.EPOCH.plusSeconds(60))))
                .build());
        assertThat(waitForWeb().stableFor(Duration.ofSeconds(60)).await().outcome()).isEqualTo(Outcome.CONVERGED);
        assertThat(waitForWeb().stableFor(Duration.ofSeconds(90)).await().outcome()).isEqualTo(Outcome.TIMED_OUT);
    }

    @Test
    void aSilentStreamIsNotTakenForAStableService() {
        answers.add(state(State.CONVERGED).build());
        answers.add(state(State.WAITING).build());
        ConvergenceWait.Result result = waitForWeb().await();
        assertThat(result.outcome()).isEqualTo(Outcome.TIMED_OUT);
        assertThat(result.state().getState()).isEqualTo(State.WAITING);
    }

    @Test
    void aRollbackEndsTheWaitUnlessItIsExpected() {
        answers.add(state(State.CONVERGED)
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.UpdateState.ROLLBACK_COMPLETED))
                .build());
        assertThat(waitForWeb().await().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(waitForWeb().expectRollback().await().outcome()).isEqualTo(Outcome.CONVERGED);
    }

    @Test
    void theWaitEndsWhereAnUpdateNeedsItsPromotion() {
        answers.add(state(State.AWAITING_PROMOTION).build());
        assertThat(waitForWeb().await().outcome()).isEqualTo(Outcome.AWAITING_PROMOTION);
    }

    @Test
    void aRemovedServiceIsAnError() {
        assertThatThrownBy(waitForWeb()::await).isInstanceOf(StatusRuntimeException.class).hasMessage("NOT_FOUND");
    }

    @Test
    void anInterruptEndsTheWait() {
        answers.add(state(State.WAITING).build());
        assertThatThrownBy(waitForWeb().onProgress(state -> Thread.currentThread().interrupt())::await)
                .hasMessageStartingWith("CANCELLED");
        assertThat(Thread.interrupted()).isTrue();
    }
}
