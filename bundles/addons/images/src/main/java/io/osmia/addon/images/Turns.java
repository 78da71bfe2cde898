package io.osmia.addon.images;

import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Decides whether an automatic update has to wait for another deployment of its stack. */
final class Turns {

    /** How long an update holds back the other services of its stack, unless it is ready earlier. */
    static final Duration TURN = Duration.ofMinutes(10);

    /** A deployment with {@code --no-atomic} has no deadline, so one service that never starts would end the updates of all others. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    private Turns() {}

    static boolean waitsFor(UpdateGroup group, Deployment other, Instant now) {
        Instant submitted = Times.of(other.getSubmitted());
        boolean endsByItself = other.getAtomic() || other.getUnattended();
        if (other.hasEnded() || (!endsByItself && other.getState() == Deployment.State.RUNNING
                && submitted.plus(ABANDONED).isBefore(now))) {
            return false;
        }
        boolean automatic = other.getAuthor().equals(ImageUpdate.AUTHOR);
        if (automatic && other.getState() == Deployment.State.OBSERVING) {
            return false; // the attempts of its own services are still active
        }
        if (Stream.concat(other.getChangesList().stream(), other.getTakenBackList().stream())
                .anyMatch(change -> group.has(change.getName()))) {
            return true;
        }
        // A commit or a command also watches unchanged services, and their update would supersede it.
        return !group.stack().isEmpty() && (!automatic || submitted.plus(TURN).isAfter(now));
    }
}
