package io.osmia.agent.internal.logs;

import io.grpc.Status;
import io.osmia.transport.StandingCall;
import io.osmia.wire.swarmkit.ListenSubscriptionsRequest;
import io.osmia.wire.swarmkit.LogBrokerGrpc.LogBrokerStub;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stream over which the leader announces log subscriptions. Their publishers are closed when it ends. */
final class SubscriptionStream extends StandingCall.Call<ListenSubscriptionsRequest, SubscriptionMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionStream.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Function<SubscriptionMessage, LogPublisher> publishers;
    private final Map<String, LogPublisher> publishing = new HashMap<>();

    private SubscriptionStream(Function<SubscriptionMessage, LogPublisher> publishers) {
        this.publishers = publishers;
    }

    /** @param publishers starts the publisher of a subscription */
    static StandingCall begin(LogBrokerStub leader, Function<SubscriptionMessage, LogPublisher> publishers) {
        return StandingCall.begin("log-subscriptions", (_, _) -> PAUSE, () -> {
            SubscriptionStream call = new SubscriptionStream(publishers);
            leader.listenSubscriptions(ListenSubscriptionsRequest.getDefaultInstance(), call);
            return call;
        });
    }

    @Override
    protected void take(SubscriptionMessage subscription) {
        if (subscription.getClose()) {
            LogPublisher publisher = publishing.remove(subscription.getId());
            if (publisher != null) {
                publisher.close();
            }
        } else {
            // SwarmKit's leader sends a subscription again when it covers a new task. The repetition is ignored,
            // because the running publisher finds new tasks itself.
            publishing.computeIfAbsent(subscription.getId(), id -> publishers.apply(subscription));
        }
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("logs: the stream of subscriptions has ended: {}", why);
        publishing.values().forEach(LogPublisher::close);
        publishing.clear();
    }
}
