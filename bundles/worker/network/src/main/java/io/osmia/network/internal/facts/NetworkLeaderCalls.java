package io.osmia.network.internal.facts;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.roles.loops.RunningTime;
import io.osmia.settings.StopDelay;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AwaitWithdrawalRequest;
import io.osmia.wire.osmia.AwaitWithdrawalResponse;
import io.osmia.wire.osmia.ConfirmNetworksRequest;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import io.osmia.wire.osmia.FollowNetworksRequest;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import io.osmia.wire.osmia.ReportPathsRequest;
import io.osmia.wire.osmia.SilentPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls about networks that this node makes to the leader, on one connection. Thread-safe. */
public final class NetworkLeaderCalls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkLeaderCalls.class);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(200), Duration.ofMinutes(1));
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private final Channel manager;
    private final BiConsumer<List<NetworkNews>, LongConsumer> listener;
    private final StandingCall following;

    /** @param listener as {@code NetworkLoop.learn} */
    public NetworkLeaderCalls(Channel manager, BiConsumer<List<NetworkNews>, LongConsumer> listener) {
        this.manager = manager;
        this.listener = listener;
        this.following = StandingCall.begin("network-news", PAUSES, () -> {
            FactStream call = new FactStream();
            NodeNetworksGrpc.newStub(manager)
                    .withMaxInboundMessageSize(Integer.MAX_VALUE)
                    .follow(FollowNetworksRequest.getDefaultInstance(), call);
            return call;
        });
    }

    /**
     * The stream of network facts. It collects continued messages, since half of a complete state would look as if the
     * other networks were gone.
     */
    private final class FactStream extends StandingCall.Call<FollowNetworksRequest, NetworkNews> {

        private final List<NetworkNews> collected = new ArrayList<>();

        @Override
        protected void take(NetworkNews news) {
            collected.add(news);
            if (!news.getContinued()) {
                listener.accept(List.copyOf(collected), NetworkLeaderCalls.this::confirm);
                collected.clear();
            }
        }

        @Override
        protected void ended(Status why) {
            LOG.debug("networks: the stream from the leader has ended: {}", why);
        }
    }

    /** Tells the leader that this version is applied. A failure is not retried, because the next leader asks again. */
    private void confirm(long version) {
        tell("network-confirm",
                leader -> leader.confirm(ConfirmNetworksRequest.newBuilder().setVersion(version).build()));
    }

    /** Does not wait. A failure is not retried: the next report follows, or the last one expires. */
    public void reportPaths(List<SilentPath> paths) {
        tell("network-paths", leader -> leader.reportPaths(ReportPathsRequest.newBuilder().addAllPaths(paths).build()));
    }

    private void tell(String name, Consumer<NodeNetworksGrpc.NodeNetworksBlockingStub> call) {
        Thread.ofVirtual().name(name).start(() -> {
            try {
                call.accept(
                        NodeNetworksGrpc.newBlockingStub(manager).withDeadlineAfter(RunningTime.stretch(CALL_TIMEOUT)));
            } catch (StatusRuntimeException e) {
                LOG.debug("networks: the call {} has failed: {}", name, e.getStatus());
            }
        });
    }

    /** Returns the task's stop delay when no node sends new connections to it any more; empty if the call fails. */
    public Optional<Duration> awaitWithdrawal(String taskId, Duration limit) throws InterruptedException {
        try {
            AwaitWithdrawalResponse answer = NodeNetworksGrpc.newBlockingStub(manager)
                    .withDeadlineAfter(limit.toNanos(), TimeUnit.NANOSECONDS)
                    .awaitWithdrawal(AwaitWithdrawalRequest.newBuilder().setTaskId(taskId).build());
            return Optional.of(answer.hasPause() ? Times.of(answer.getPause()) : StopDelay.USUAL);
        } catch (StatusRuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // A SwarmKit leader does not have the call.
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED ? Optional.of(StopDelay.USUAL)
                    : Optional.empty();
        }
    }

    public ContainerNetworksGrpc.ContainerNetworksBlockingStub attachments() {
        return ContainerNetworksGrpc.newBlockingStub(manager).withDeadlineAfter(Duration.ofMinutes(1));
    }

    @Override
    public void close() {
        following.close();
    }
}
