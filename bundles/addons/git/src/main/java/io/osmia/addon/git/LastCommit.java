package io.osmia.addon.git;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The last commit that the leader has taken up. Each state is stored before the work that follows it, so a new leader continues there.
 *
 * @param began when the last writes began, in milliseconds since 1970
 * @param reason why it was refused or has failed
 * @param watched file and line of the services whose success is not known
 * @param specs as the last deployment has left them
 * @param implicitFiles of the last commit that was not refused; see {@link ImplicitFiles}
 * @param checksum of what that commit asks for; empty if it is not known. Never shown, because it covers secrets
 */
record LastCommit(String commit, long began, State state, String reason, Map<String, String> watched,
        Fingerprints specs, List<String> implicitFiles, String checksum, Verdict verdict) {

    static final LastCommit NONE =
            new LastCommit("", 0, State.NEW, "", Map.of(), new Fingerprints(Map.of()), List.of(), "", Verdict.READY);

    /** A commit is either REFUSED, or goes through WRITING and STARTING to DEPLOYED or FAILED. DEPLOYED can still become FAILED. */
    enum State {
        NEW, REFUSED, WRITING, STARTING, DEPLOYED, FAILED
    }

    LastCommit {
        checksum = Objects.requireNonNullElse(checksum, "");
        verdict = Objects.requireNonNullElse(verdict,
                new Verdict(List.of(), state != State.STARTING, state == State.FAILED ? reason : ""));
    }

    static String abbreviated(String commit) {
        return commit.substring(0, Math.min(12, commit.length()));
    }

    boolean isDoneWith(String head) {
        return commit.equals(head) && state != State.WRITING;
    }

    boolean isWritten() {
        return state == State.STARTING || state == State.DEPLOYED || state == State.FAILED;
    }

    /** The time that identifies the deployment of this head. An interrupted deployment keeps its time. */
    Instant beginning(String head, Instant now) {
        return Instant.ofEpochMilli(commit.equals(head) && state == State.WRITING ? began : now.toEpochMilli());
    }

    /** The reason; after a refusal also the failure of the commit that runs. */
    String problem() {
        return state == State.REFUSED && verdict.hasFailed()
                ? reason + "; an earlier commit has failed: " + verdict.failure()
                : reason;
    }

    LastCommit refused(String head, String why) {
        return new LastCommit(head, began, State.REFUSED, why, watched, specs, implicitFiles, checksum, verdict);
    }

    /** A commit that asks for the same as the last one shares its verdict. */
    LastCommit unchangedBy(String head, List<String> files) {
        return new LastCommit(head, began, verdict.state(), verdict.failure(), watched, specs, files, checksum,
                verdict);
    }

    LastCommit writing(String head, Instant time, Map<String, String> services) {
        return new LastCommit(head, time.toEpochMilli(), State.WRITING, "", services, specs, implicitFiles, "",
                verdict);
    }

    LastCommit written(Fingerprints stored, List<String> files, String sum, Verdict first) {
        return new LastCommit(commit, began, State.STARTING, "", watched, stored, files, sum, first).with(first);
    }

    LastCommit withChecksum(String sum) {
        return new LastCommit(commit, began, state, reason, watched, specs, implicitFiles, sum, verdict);
    }

    LastCommit with(Verdict next) {
        return new LastCommit(commit, began, isWritten() ? next.state() : state, isWritten() ? next.failure() : reason,
                next.equals(Verdict.READY) ? Map.of() : watched, specs, implicitFiles, checksum, next);
    }
}
