package io.osmia.dispatcher.internal.logs;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.PublishLogsMessage;
import io.osmia.wire.swarmkit.PublishLogsResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call over which a node publishes output for one subscription (rule 9.1.9). The next message is requested only when
 * the client has taken the last one, so a slow client slows down the node. The methods are called one at a time.
 */
final class PublishLogsObserver implements StreamObserver<PublishLogsMessage> {

    /** Called when the node has finished publishing. The reason is empty unless it has failed. */
    @FunctionalInterface
    interface End {
        void ended(LogSubscription subscription, String nodeId, String reason);
    }

    private final String nodeId;
    private final ServerCallStreamObserver<PublishLogsResponse> call;
    private final Function<String, Optional<LogSubscription>> subscriptions;
    private final End end;
    private @Nullable LogSubscription subscription;
    private boolean over;

    /** Has to be created in the gRPC handler, before the handler returns. */
    PublishLogsObserver(
            String nodeId,
            StreamObserver<PublishLogsResponse> answer,
            Function<String, Optional<LogSubscription>> subscriptions,
            End end) {
        this.nodeId = nodeId;
        this.call = (ServerCallStreamObserver<PublishLogsResponse>) answer;
        this.subscriptions = subscriptions;
        this.end = end;
        call.disableAutoRequest();
        call.setOnCancelHandler(() -> {});
        call.request(1);
    }

    @Override
    public void onNext(PublishLogsMessage message) {
        if (over) {
            return;
        }
        Status refusal = refusal(message);
        LogSubscription to = subscription;
        if (!refusal.isOk() || to == null) {
            over(String.valueOf(refusal.getDescription()));
            call.onError(refusal.asRuntimeException());
        } else if (message.getClose()) {
            onCompleted();
        } else if (message.getMessagesCount() == 0) {
            to.source(nodeId).release();
            call.request(1);
        } else {
            List<LogMessage> lines =
                    message.getMessagesList().stream().map(PublishLogsObserver::withoutUnknownTime).toList();
            lines.forEach(line -> to.saw(nodeId, line));
            to.source(nodeId).add(lines, () -> call.request(1));
        }
    }

    private static LogMessage withoutUnknownTime(LogMessage line) {
        return line.hasTimestamp() && line.getTimestamp().equals(Timestamp.getDefaultInstance())
                ? line.toBuilder().clearTimestamp().build()
                : line;
    }

    private Status refusal(PublishLogsMessage message) {
        String id = message.getSubscriptionId();
        if (id.isEmpty()) {
            return Status.INVALID_ARGUMENT.withDescription("missing subscription ID");
        }
        if (subscription == null) {
            subscription = subscriptions.apply(id).orElse(null);
        }
        if (subscription == null) {
            return Status.NOT_FOUND.withDescription("unknown subscription ID");
        }
        if (!subscription.id().equals(id)) {
            return Status.INVALID_ARGUMENT.withDescription("different subscription IDs in the same session");
        }
        return message.getMessagesList().stream()
                .map(line -> line.getContext().getNodeId())
                .filter(claimed -> !claimed.equals(nodeId))
                .findFirst()
                .map(claimed -> Status.PERMISSION_DENIED.withDescription(
                        "invalid NodeID: expected=" + nodeId + ";received=" + claimed))
                .orElse(Status.OK);
    }

    @Override
    public void onError(Throwable cancelled) {
        over("node " + nodeId + " disconnected unexpectedly");
    }

    @Override
    public void onCompleted() {
        if (!over) {
            over("");
            call.onNext(PublishLogsResponse.getDefaultInstance());
            call.onCompleted();
        }
    }

    private void over(String reason) {
        LogSubscription of = subscription;
        if (!over && of != null) {
            end.ended(of, nodeId, reason);
        }
        over = true;
    }
}
