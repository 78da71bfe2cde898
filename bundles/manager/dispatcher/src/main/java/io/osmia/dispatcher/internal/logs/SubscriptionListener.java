package io.osmia.dispatcher.internal.logs;

import io.osmia.dispatcher.internal.Sink;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A node that listens for subscriptions. For each of them, at most the latest message waits. */
final class SubscriptionListener {

    private final Sink<SubscriptionMessage> sink;
    private final Map<String, SubscriptionMessage> due = new LinkedHashMap<>();
    private final Set<String> told = new HashSet<>();

    SubscriptionListener(Sink<SubscriptionMessage> sink) {
        this.sink = sink;
    }

    Sink<SubscriptionMessage> sink() {
        return sink;
    }

    void begin(SubscriptionMessage subscription) {
        due.put(subscription.getId(), subscription);
    }

    void end(String subscriptionId) {
        due.remove(subscriptionId);
        if (told.remove(subscriptionId)) {
            due.put(
                    subscriptionId,
                    SubscriptionMessage.newBuilder().setId(subscriptionId).setClose(true).build());
        }
    }

    /** Sends messages while the node is ready, and returns whether all were sent. */
    boolean flush() {
        for (Iterator<SubscriptionMessage> next = due.values().iterator(); next.hasNext() && sink.ready();) {
            SubscriptionMessage message = next.next();
            next.remove();
            if (!message.getClose()) {
                told.add(message.getId());
            }
            sink.send(message);
        }
        return due.isEmpty();
    }
}
