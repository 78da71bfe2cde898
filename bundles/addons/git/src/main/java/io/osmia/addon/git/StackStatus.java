package io.osmia.addon.git;

import io.osmia.api.notification.Problem;
import io.osmia.client.OsmiaClient;
import java.util.ArrayList;
import java.util.List;

/** Copies the leader's verdict into the record of a stack, and derives the stack's problems from that record. */
public final class StackStatus {
    /** Problem: the last commit of a stack was refused, or its services have failed. */
    private static final String GIT_COMMIT_FAILED = "git-commit-failed";

    /** Problem: three polls in a row could not read or deploy the branch of a stack. */
    private static final String GIT_SYNC_FAILING = "git-sync-failing";

    private StackStatus() {}

    public static void copyVerdict(OsmiaClient client, Followed stack) {
        LastCommit before = stack.deployment();
        if (before.state() != LastCommit.State.WRITING && !before.verdict().isFinal()) {
            LastCommit after =
                    before.with(client.retry(() -> new CommitDeployments(client, stack.name()).verdict(before)));
            Followed.in(client).update(stack.name(),
                    stored -> stored.deployment().equals(before) ? stored.with(after) : stored);
        }
    }

    public static List<Problem> problems(Followed stack) {
        List<Problem> problems = new ArrayList<>();
        String name = stack.name();
        LastCommit last = stack.deployment();
        if (!last.reason().isEmpty()) {
            String cause = "Commit " + LastCommit.abbreviated(last.commit())
                    + (last.state() == LastCommit.State.REFUSED ? " is refused: " : " has failed: ") + last.problem();
            problems.add(Problem.warning(GIT_COMMIT_FAILED, "stack", name, name, cause)
                    .afterFailureOf(last.state() == LastCommit.State.FAILED ? last.verdict().failedService() : "")
                    .next("Push a fix, or retry this commit.", "osmia git sync " + name));
        }
        if (stack.outage().lasts() && !stack.paused()) {
            String cause = "New commits are not deployed: " + stack.outage().reason();
            problems.add(Problem.warning(GIT_SYNC_FAILING, "stack", name, name, cause)
                    .next("The stack keeps running. Fix the cause, then retry with this command.",
                            "osmia git sync " + name));
        }
        return problems;
    }
}
