package io.osmia.shell.internal.stack;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackRollback;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Submits the deployment of {@code stack deploy}, shows its progress, and turns the leader's verdict into the exit code. */
record StackRollout(StackRun steps, Stack stack, StackChanges changes, WaitOptions waits, PrintStream progress) {

    void run(SubmitDeploymentRequest.Builder settings) {
        if (changes.changes().isEmpty()) {
            steps.say("stack " + steps.name() + " is up to date");
        }
        changes.changes().stream().filter(change -> !change.request().hasRemoveService())
                .forEach(change -> Prompt.forSecondWriter(steps.session(), change.former(), change.spec()));
        if (!changed().isEmpty()) {
            settings.addAllWatched(declared());
        }
        if (settings.getAtomic()) {
            waits.timeout().map(Times::of).ifPresent(settings::setTimeout);
        }
        submit(settings.setId(UUID.randomUUID().toString())).filter(_ -> waits.isAsked()).ifPresent(this::follow);
    }

    /** Where the leader takes no deployment (rule 3.18.9), this command also waits and takes the changes back. */
    private Optional<Deployment> submit(SubmitDeploymentRequest.Builder settings) {
        if (settings.getAtomic()) {
            steps.history(); // refuses managers that keep none
        }
        try {
            Optional<Deployment> submitted = steps.deploy(changes, settings, "deploy again to make them");
            if (submitted.isEmpty() && waits.isAsked()) {
                awaitServices(settings.getAtomic());
            }
            return submitted;
        } catch (Failure | StatusRuntimeException e) {
            if (!settings.getAtomic() || deployments().find(steps.name(), settings.getId()).isPresent()) {
                throw e;
            }
            throw takeBackHere(settings.getId(),
                    e instanceof StatusRuntimeException call ? Failure.of(call) : (Failure) e);
        }
    }

    private Failure takeBackHere(String id, Failure cause) {
        StackRollback history = client().retry(steps::history);
        List<Long> own = history.revisions().stream().filter(each -> each.getDeployment().equals(id))
                .map(StackRevision::getNumber).toList();
        if (!own.equals(List.of(history.current()))) {
            return own.isEmpty() ? cause : notTakenBack(cause);
        }
        long revision = history.current() - 1;
        steps.warn(cause.getMessage() + "; taking the deployment back");
        steps.rollBack(steps.prepare(() -> history.to(revision, steps::warn)), revision);
        return awaitRollback();
    }

    private void follow(Deployment submitted) {
        if (submitted.getAtomic()) {
            missingImage().ifPresent(reason -> deployments().cancel(submitted, reason));
        }
        Optional<RuntimeException> seen = showProgress(submitted);
        Deployment verdict = deployments().await(submitted, state -> state.hasFailure() || state.getPromotable()
                || !state.getAtomic());
        if (verdict.getAtomic() && verdict.hasFailure()) {
            deployments().cancel(verdict, ""); // the user sees the failure, so it is no problem of the cluster
        }
        if (isTakenBack(verdict)) {
            throw showRollback(verdict);
        }
        if (verdict.getAtomic() && verdict.getState() == State.SUPERSEDED
                && seen.orElse(null) instanceof Failure failure) {
            throw notTakenBack(failure);
        }
        if (seen.isPresent() && !endsTheWait(verdict) && verdict.getState() != State.SUCCEEDED) {
            throw seen.get();
        }
        if (verdict.hasFailure()) {
            throw Failure.notUpdated(
                    "the deployment of stack " + steps.name() + " has failed: " + verdict.getFailure().getReason());
        }
    }

    private Optional<String> missingImage() {
        return services().stream()
                .flatMap(service -> steps.session().missingImages().obstacle(client(), service.getSpec())
                        .map(why -> "no new task of service " + StackPart.name(service) + " can start: " + why)
                        .stream())
                .findFirst();
    }

    /** Waits for each service, until the leader {@link #endsTheWait}. Returns the failure of that wait. */
    private Optional<RuntimeException> showProgress(Deployment submitted) {
        try (Context.CancellableContext calls = Context.current().withCancellation()) {
            Thread.ofVirtual().name("osmia-deployment").start(calls.wrap(() -> closeAtVerdict(submitted, calls)));
            calls.run(() -> awaitServices(submitted.getAtomic()));
            return Optional.empty();
        } catch (Failure | StatusRuntimeException e) {
            return Optional.of(e);
        }
    }

    private void closeAtVerdict(Deployment submitted, Context.CancellableContext calls) {
        try {
            if (endsTheWait(deployments().await(submitted, Deployment::hasFailure))) {
                calls.close();
            }
        } catch (StatusRuntimeException e) {
            // The wait for the services has ended, or meets the same failure.
        }
    }

    /** After other failures the command goes on waiting, and names each service that fails. */
    private static boolean endsTheWait(Deployment deployment) {
        DeploymentFailure.Cause cause = deployment.getFailure().getCause();
        return isTakenBack(deployment) || cause == DeploymentFailure.Cause.CRASHED
                || (cause == DeploymentFailure.Cause.NOT_READY && !deployment.getAtomic());
    }

    private static boolean isTakenBack(Deployment deployment) {
        return deployment.hasFailure() && deployment.getState() != State.FAILED;
    }

    private Failure showRollback(Deployment failed) {
        steps.warn(failed.getFailure().getReason() + "; taking the deployment back");
        Deployment written =
                deployments().await(failed, state -> state.getChangesLeft() == 0 || !state.getReason().isEmpty());
        written.getTakenBackList().subList(0, written.getTakenBackCount() - written.getChangesLeft())
                .forEach(change -> steps
                        .say("service " + change.getName() + " " + change.getAction().name().toLowerCase(Locale.ROOT)
                                + "d"));
        if (written.getChangesLeft() > 0 && !written.hasEnded()) {
            return Failure
                    .notUpdated("the deployment of stack " + steps.name() + " was taken back; " + written.getReason());
        }
        if (written.getChangesLeft() > 0) {
            return Failure.refused("stack " + steps.name() + " was not taken back as a whole: " + written.getReason());
        }
        Failure takenBack = awaitRollback();
        deployments().await(written, state -> !state.getReason().isEmpty()); // the next command should find the final state
        return takenBack;
    }

    private Failure awaitRollback() {
        StackWait.await(steps.session(), steps.services(),
                service -> waits.waitFor(steps.session(), service).expectRollback(), progress, false);
        return Failure.notUpdated("the deployment of stack " + steps.name() + " was taken back");
    }

    private Failure notTakenBack(Failure cause) {
        return Failure.refused(
                cause.getMessage() + "; the stack was not taken back, because somebody else has changed it meanwhile;"
                        + " see 'osmia stack history " + steps.name() + "'");
    }

    void awaitServices(boolean endsAtFirstFailure) {
        Set<String> changed = changed();
        StackWait.await(steps.session(), services(), service -> {
            // An unchanged service may have got the spec of the files by an earlier rollback.
            ConvergenceWait waiting = waits.waitFor(steps.session(), service);
            boolean rolledBack = service.getUpdateStatus().getState().name().startsWith("ROLLBACK_");
            return rolledBack && !changed.contains(StackPart.name(service)) ? waiting.expectRollback() : waiting;
        }, progress, endsAtFirstFailure);
    }

    private List<Service> services() {
        Set<String> declared = Set.copyOf(declared());
        return steps.services().stream().filter(service -> declared.contains(StackPart.name(service))).toList();
    }

    private List<String> declared() {
        return stack.services().stream().map(spec -> spec.getAnnotations().getName()).toList();
    }

    private Set<String> changed() {
        return changes.changes().stream().filter(change -> change.kind().equals("service")).map(StackChange::name)
                .collect(Collectors.toSet());
    }

    private OsmiaClient client() {
        return steps.session().client().retryingFor(OsmiaClient.RETRY_TIME);
    }

    private DeploymentCatalog deployments() {
        return client().deployments();
    }
}
