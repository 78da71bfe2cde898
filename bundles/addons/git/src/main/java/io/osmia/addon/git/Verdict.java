package io.osmia.addon.git;

import java.util.List;

/**
 * A copy of the leader's verdict on the commits of a stack. It outlasts the deployments, of which the leader keeps only the last ones.
 *
 * @param deployments the ids of those that had not ended, the oldest first
 * @param failure empty if there is none
 */
record Verdict(List<String> deployments, boolean ready, String failure) {

    static final Verdict READY = new Verdict(List.of(), true, "");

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
