package io.osmia.addon.git;

import io.osmia.addon.git.Followed.Answer;
import io.osmia.addon.git.Followed.Obstacle;
import io.osmia.addon.git.Followed.Request;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits for the leader on behalf of one {@code git add} or {@code git sync}, and prints the result. */
final class SyncWait {

    // The exit codes of stack deploy.
    private static final int REFUSED = 1;
    private static final int MISTAKE = 2;
    private static final int TIMED_OUT = 4;
    private static final int NOT_UPDATED = 5;
    private static final int WOULD_CHANGE = 6;

    /** A node ends the command of a plugin after ten minutes. */
    private static final Duration LONGEST = Duration.ofMinutes(9);

    private final Invocation call;
    private final OsmiaClient client;
    private final String stack;
    private final long end;

    /** @param client may read the records */
    SyncWait(Invocation call, OsmiaClient client) {
        this.call = call;
        this.client = client.retryingFor(OsmiaClient.RETRY_TIME);
        this.stack = call.value("STACK");
        this.end = System.nanoTime() + timeout(call.option("--timeout").orElse("5m")).toNanos();
    }

    private static Duration timeout(String text) {
        Duration time = text.matches("(?=.)([0-9]{1,4}m)?([0-9]{1,4}s)?") ? Duration.parse("PT" + text) : Duration.ZERO;
        Source.require(time.isPositive() && time.compareTo(LONGEST) <= 0,
                "write --timeout like 90s or 5m, up to " + LONGEST.toMinutes() + "m");
        return time;
    }

    Answer answerTo(Request request) {
        while (true) {
            pause();
            Request stored = Followed.in(client).find(stack).map(Followed::request).orElse(Request.NONE);
            if (!stored.id().equals(request.id())) {
                throw new CommandException(
                        "another 'git sync' or 'git rm' has superseded this one; see 'osmia git ls'");
            }
            if (stored.answer() instanceof Answer answer) {
                return answer;
            }
        }
    }

    void print(Answer answer) {
        if (!answer.error().isEmpty()) {
            throw new CommandException(answer.error(),
                    call.isSet("--wait") && answer.obstacle() == Obstacle.COMMIT ? MISTAKE : REFUSED);
        }
        answer.warnings().forEach(call::warn);
        if (call.isSet("--plan") || !answer.changes().isEmpty()) {
            answer.mounts().forEach(call::println);
        }
        answer.changes().forEach(call::println);
        if (call.isSet("--plan") && !answer.changes().isEmpty()) {
            throw new CommandException("commit " + answer.commit() + " would make these changes", WOULD_CHANGE);
        }
        call.println("stack " + stack + " is up to date with commit " + answer.commit());
    }

    /** Returns when the services are ready or need a promotion. After a failure it waits for the rollback, and throws. */
    void awaitServices(Answer answer) {
        Optional<String> result = result(answer);
        while (result.isEmpty()) {
            pause();
            result = result(answer);
        }
        call.println(result.get());
    }

    /** Empty while the wait goes on. The record is read first, so that the deployments are at least as new. */
    private Optional<String> result(Answer answer) {
        String commit = "commit " + answer.commit();
        LastCommit last = Followed.in(client).find(stack).map(Followed::deployment)
                .filter(stored -> stored.commit().startsWith(answer.commit())).orElse(LastCommit.NONE);
        List<Deployment> all = new CommitDeployments(client, stack).find(answer.deployments());
        if (all.stream().filter(Deployment::hasFailure).findFirst().orElse(null) instanceof Deployment failed) {
            // Only a failure that is on record lets the next git sync try the commit again.
            if (!failed.hasEnded() || last.verdict().deployments().contains(failed.getId())) {
                return Optional.empty();
            }
            throw new CommandException(commit + " has failed: " + CommitDeployments.failureText(failed),
                    exitCode(failed));
        }
        if (last.state() == LastCommit.State.FAILED) {
            throw new CommandException(commit + " has failed: " + last.reason(), NOT_UPDATED);
        }
        if (!all.isEmpty() && !all.getLast().hasReady()) {
            Deployment own = all.getLast();
            if (own.hasEnded()) {
                throw new CommandException(commit + " was superseded: " + own.getReason() + "; see 'osmia git ls'");
            }
            return own.getPromotable() ? Optional.of(own.getReason()) : Optional.empty();
        }
        return last.state() == LastCommit.State.STARTING ? Optional.empty() : Optional.of(commit + " is deployed");
    }

    private static int exitCode(Deployment failed) {
        DeploymentFailure.Cause cause = failed.getFailure().getCause();
        return switch (failed.getState()) {
            case ROLLED_BACK -> NOT_UPDATED;
            case FAILED -> cause == DeploymentFailure.Cause.ENDED || cause == DeploymentFailure.Cause.REFUSED ? REFUSED
                    : NOT_UPDATED;
            default -> REFUSED;
        };
    }

    private void pause() {
        if (System.nanoTime() - end >= 0) {
            throw new CommandException("timed out waiting for the sync, which continues in the cluster;"
                    + " see 'osmia git ls' and 'osmia status'", TIMED_OUT);
        }
        client.sleep(Duration.ofMillis(200));
    }
}
