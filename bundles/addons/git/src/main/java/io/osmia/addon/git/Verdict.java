package io.osmia.addon.git;

import java.util.List;
import java.util.Objects;

/**
 * A copy of the leader's verdict on the commits of a stack. It outlasts the deployments, of which the leader keeps only the last ones.
 *
 * @param deployments the ids of those that had not ended, the oldest first
 * @param failure empty if there is none
 * @param failedService the service that has failed, unless the commit was taken back; else empty
 */
record Verdict(List<String> deployments, boolean ready, String failure, String failedService) {

    static final Verdict READY = new Verdict(List.of(), true, "");

    Verdict {
        failedService = Objects.requireNonNullElse(failedService, "");
    }

    Verdict(List<String> deployments, boolean ready, String failure) {
        this(deployments, ready, failure, "");
    }

    boolean hasFailed() {
        return !failure.isEmpty();
    }

    boolean isFinal() {
        return deployments.isEmpty() && (ready || hasFailed());
    }

    LastCommit.State state() {
        if (hasFailed()) {
            return LastCommit.State.FAILED;
        }
        return ready ? LastCommit.State.DEPLOYED : LastCommit.State.STARTING;
    }
}
