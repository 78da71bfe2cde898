package io.osmia.agent.internal.logs;

import io.grpc.Status;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.swarmkit.ListenSubscriptionsRequest;
import io.osmia.wire.swarmkit.LogBrokerGrpc.LogBrokerStub;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call over which the leader tells of subscriptions. What is published for them ends with the call. */
final class Listening extends StandingCall.Call<ListenSubscriptionsRequest, SubscriptionMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(Listening.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** A leader of an older release does not know the call; the one that follows it may. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(30);
    private static final Pauses PAUSES =
            (silent, end) -> end.getCode() == Status.Code.UNIMPLEMENTED ? LONG_PAUSE : PAUSE;

    private final Function<SubscriptionMessage, LogPublisher> publishers;
    private final Map<String, LogPublisher> publishing = new HashMap<>();

    private Listening(Function<SubscriptionMessage, LogPublisher> publishers) {
        this.publishers = publishers;
    }

    /**
     * @param publishers starts to publish what a subscription wants
     */
    static StandingCall begin(LogBrokerStub leader, Function<SubscriptionMessage, LogPublisher> publishers) {
        return StandingCall.begin("log-subscriptions", PAUSES, () -> {
            Listening call = new Listening(publishers);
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
            // SwarmKit's leader repeats a subscription when another task joins it; the publisher finds it by itself.
            publishing.computeIfAbsent(subscription.getId(), id -> publishers.apply(subscription));
        }
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("logs: no subscriptions of the leader for now: {}", why);
        publishing.values().forEach(LogPublisher::close);
        publishing.clear();
    }
}
