package io.osmia.shell.internal.stack;

import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.settings.UpdateTimes;
import io.osmia.shell.internal.command.Failure;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows an atomic deployment, and turns the leader's verdict into the command's output and exit code. */
final class LeaderVerdict {
    private final StackRollout rollout;
    private final StackRun steps;
    /** A deployment can wait for a node without limit, but a pipeline cannot. */
    private @Nullable Instant waitingSince;

    LeaderVerdict(StackRollout rollout) {
        this.rollout = rollout;
        this.steps = rollout.steps();
    }

    void show(Deployment submitted) {
        List<Service> services = rollout.services();
        missingImage(services).ifPresent(reason -> steps.deployments().cancel(submitted, reason));
        submitted.getNotAwaitedList().forEach(
                name -> steps.warn("service " + name
                        + " was not ready before this deployment, so its failures do not fail the deployment"));
        Deployment verdict;
        try (StackProgress progress = new StackProgress(steps, services, rollout.progress(), false)) {
            boolean observes = rollout.waits().waitsForAll() && services.stream()
                    .anyMatch(service -> new UpdateTimes(service.getSpec(), false).awaitedObservation().isPositive());
            verdict = progress.await(submitted, state -> endsTheWait(state, observes));
            progress.showOutput(verdict.getFailure());
        }
        if (verdict.hasFailure()) {
            steps.deployments().cancel(verdict, ""); // the user sees the failure, so it is no problem of the cluster
            throw verdict.getState() == State.FAILED ? failure(verdict) : showRollback(verdict);
        }
        if (verdict.getPromotable()) {
            rollout.progress().printf(
                    "'osmia stack promote %1$s' continues the update, 'osmia stack rollback %1$s' rolls it back%n",
                    steps.name());
        } else if (verdict.getState() == State.SUPERSEDED) {
            awaitLaterChange();
        } else if (!verdict.hasReady()) {
            throw Failure.timedOut("the deployment of stack " + steps.name() + " continues without this command: "
                    + verdict.getReason() + "; see 'osmia status'");
        } else if (rollout.waits().waitsForAll() && submitted.getNotAwaitedCount() > 0) {
            rollout.awaitServices(true);
        } else if (verdict.getState() == State.OBSERVING) {
            rollout.progress().printf(
                    "the leader observes the deployment for crashes and errors; see 'osmia stack history %s'%n",
                    steps.name());
        }
    }

    private boolean endsTheWait(Deployment state, boolean observes) {
        Instant now = steps.session().now();
        if (state.getState() != State.WAITING || waitingSince == null) {
            waitingSince = state.getState() == State.WAITING ? now : null;
        }
        boolean isStuck = waitingSince != null && rollout.waits().timeout().isEmpty()
                && now.isAfter(waitingSince.plus(UpdateTimes.COMMAND_TIMEOUT));
        return state.hasFailure() || state.getPromotable() || isStuck
                || (state.hasReady() && !observes);
    }

    /** The leader would wait for the image until the timeout. */
    private Optional<String> missingImage(List<Service> services) {
        return services.stream()
                .flatMap(service -> steps.session().missingImages().obstacle(steps.retrying(), service.getSpec())
                        .map(why -> "no new task of service " + StackPart.name(service) + " can start: " + why)
                        .stream())
                .findFirst();
    }

    /** A superseded deployment has no verdict, and a script has to learn whether the stack runs. */
    private void awaitLaterChange() {
        try {
            rollout.awaitServices(true);
        } catch (Failure failure) {
            throw Failure.refused(failure.getMessage()
                    + "; the stack was not rolled back, because another client has changed it in the meantime;"
                    + " see 'osmia stack history " + steps.name() + "'");
        }
    }

    /** With nothing to take back, the exit codes are those of {@code --wait}. */
    private static Failure failure(Deployment failed) {
        return switch (failed.getFailure().getCause()) {
            case ENDED -> Failure.refused(failureText(failed));
            case NOT_READY -> Failure.timedOut(failureText(failed));
            default -> Failure.notUpdated(failureText(failed));
        };
    }

    private Failure showRollback(Deployment failed) {
        steps.warn(failed.getFailure().getReason() + "; rolling the deployment back");
        Deployment written =
                steps.deployments().await(failed, state -> state.getChangesLeft() == 0 || !state.getReason().isEmpty());
        written.getTakenBackList().subList(0, written.getTakenBackCount() - written.getChangesLeft())
                .forEach(change -> steps.say("service " + change.getName() + " "
                        + change.getAction().name().toLowerCase(Locale.ROOT) + "d"));
        if (written.getChangesLeft() == 0) {
            return awaitRollback(written);
        }
        return written.hasEnded()
                ? Failure.refused("stack " + steps.name() + " was not rolled back completely: " + written.getReason())
                : takenBack(written);
    }

    /** A rollback can wait for a node without limit, so the command's timeout applies to it too. */
    private Failure awaitRollback(Deployment written) {
        List<Service> services = steps.services();
        Duration limit = rollout.waits().timeout().orElseGet(() -> services.stream()
                .map(service -> steps.retrying().waitFor(service).expectRollback().timeout())
                .max(Duration::compareTo).orElse(OsmiaClient.RETRY_TIME));
        try (StackProgress progress = new StackProgress(steps, services, rollout.progress(), true)) {
            return progress.awaitEnd(written, limit).map(this::takenBack).orElseGet(() -> Failure.timedOut(
                    "the rollback of stack " + steps.name() + " is still in progress after " + limit.toSeconds()
                            + " s; see 'osmia status'"));
        }
    }

    private Failure takenBack(Deployment deployment) {
        if (deployment.getState() == State.ROLLBACK_FAILED) {
            return Failure.notUpdated("stack " + steps.name() + " was rolled back, but " + deployment.getReason());
        }
        return Failure.notUpdated("the deployment of stack " + steps.name() + " was rolled back"
                + Stream.of(deployment.getReason(), DeploymentCatalog.notDowngradedText(deployment))
                        .filter(text -> !text.isEmpty()).map("; "::concat).collect(Collectors.joining()));
    }

    static String failureText(Deployment failed) {
        return "the deployment of stack " + failed.getStack() + " has failed: " + DeploymentCatalog.reasonText(failed)
                + (failed.getNotDowngradedCount() > 0 ? "; see 'osmia status'" : "");
    }
}
