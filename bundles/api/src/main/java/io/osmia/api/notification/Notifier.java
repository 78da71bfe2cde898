package io.osmia.api.notification;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Tells people or programs when problems begin and end, and of events. Register an implementation as an OSGi service of this type.
 * Every notifier has to pass {@code NotifierTck} in {@code osmia-tck}.
 *
 * <p>The leader calls it, and records in the cluster what was delivered. A manager without a leader calls it for that problem
 * alone. Calls may overlap, but the problems of one receiver come in their order. A notifier is disabled until it
 * is replaced if a call takes longer than 30 s. An exception affects only its receiver.
 */
@ConsumerType
public interface Notifier {

    /** A lower-case letter, then up to 62 lower-case letters, digits and hyphens. Never changes. */
    String name();

    /**
     * Whether it serves only the receivers of {@code osmia alert add}. Otherwise it also has a receiver with its own name and
     * no address, which gets all problems and events without a waiting time. Never changes.
     */
    default boolean needsAddress() {
        return false;
    }

    /** Why {@code osmia alert add} has to refuse this address or these options; empty if they are fine. Sends nothing. */
    default Optional<String> objection(Receiver receiver) {
        return Optional.empty();
    }

    /**
     * Returns when the receiver has accepted the notification. If the leader dies between that moment and its record, the next
     * leader repeats the problems, with the same {@link Problem#key} and {@link Problem#since}.
     *
     * @throws DeliveryException if the receiver is away or refuses; the manager tries again, with growing pauses
     */
    void deliver(Receiver receiver, Notification notification) throws DeliveryException, InterruptedException;
}
