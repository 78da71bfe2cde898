package io.osmia.shell.internal.stack;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.Deployment.State;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Submits the deployment of {@code stack deploy}, and waits as its flags ask. */
record StackRollout(StackRun steps, Stack stack, StackChanges changes, RolloutOptions waits, PrintStream progress) {
    void run(SubmitDeploymentRequest.Builder settings) {
        if (changes.changes().isEmpty()) {
            steps.say("stack " + steps.name() + " is up to date");
        }
        if (!changed().isEmpty()) {
            settings.addAllWatched(declared());
        }
        if (waits.isAtomic(stack.isAtomic(changes.changes()))) {
            waits.timeout().map(Times::of).ifPresent(settings.setAtomic(true)::setTimeout);
        } else if (waits.detaches() && waits.timeout().isPresent()) {
            throw Failure
                    .usage("--timeout has no effect with --detach, because a changed service sets a failure action"
                            + " other than rollback; leave it out, or add --atomic");
        }
        String remedy = "deploy again to apply them";
        Optional<Deployment> submitted = waits.statesAtomic() ? steps.deploy(changes, settings, remedy)
                : steps.deployAnyway(changes, settings, remedy);
        if (submitted.isEmpty() && settings.getAtomic() && !changed().isEmpty()) {
            steps.warn("a failure will not roll the stack back, because the leader could not store the deployment:"
                    + " it is too large, or the store is full");
        }
        if (waits.detaches()) {
            return;
        }
        if (submitted.isEmpty()) {
            awaitWithoutDeployment();
        } else if (settings.getAtomic()) {
            new LeaderVerdict(this).show(submitted.get());
        } else {
            awaitEachService(submitted.get());
        }
    }

    /** A command that changes nothing may repeat one that has failed or was interrupted, and must not succeed in its place. */
    private void awaitWithoutDeployment() {
        if (waits.waitsForAll() || !changed().isEmpty() || steps.deployments().find(steps.name(), "")
                .filter(last -> !last.hasReady() && (!last.hasEnded() || last.getState() == State.FAILED))
                .isPresent()) {
            awaitServices(waits.statesAtomic());
        }
    }

    /** The leader stops at the first failure, but {@code --wait} names each service that fails, and has its exit code. */
    private void awaitEachService(Deployment submitted) {
        try (Context.CancellableContext calls = Context.current().withCancellation()) {
            Thread.ofVirtual().name("osmia-deployment").start(calls.wrap(() -> closeAtVerdict(submitted, calls)));
            calls.run(() -> awaitServices(false));
        } catch (Failure | StatusRuntimeException e) {
            Deployment verdict = present(submitted);
            if (!endsTheWait(verdict) && verdict.getState() != State.SUCCEEDED) {
                throw e;
            }
        }
        Deployment verdict = present(submitted);
        if (verdict.hasFailure()) {
            throw Failure.notUpdated(LeaderVerdict.failureText(verdict));
        }
    }

    private Deployment present(Deployment submitted) {
        return steps.deployments().await(submitted, _ -> true);
    }

    private void closeAtVerdict(Deployment submitted, Context.CancellableContext calls) {
        try {
            if (endsTheWait(steps.deployments().await(submitted, Deployment::hasFailure))) {
                calls.close();
            }
        } catch (StatusRuntimeException e) {
            // The wait for the services has ended, or meets the same failure.
        }
    }

    /** The state of a service does not show these failures. */
    private static boolean endsTheWait(Deployment deployment) {
        DeploymentFailure.Cause cause = deployment.getFailure().getCause();
        return cause == DeploymentFailure.Cause.CRASHED || cause == DeploymentFailure.Cause.NOT_READY;
    }

    void awaitServices(boolean endsAtFirstFailure) {
        Set<String> changed = changed();
        StackWait.await(steps.session(), services(), service -> {
            // An unchanged service may have got the spec of the files by an earlier rollback.
            ConvergenceWait waiting = WaitOptions.ifImageExists(steps.session(), service);
            waits.timeout().ifPresent(waiting::timeout);
            boolean rolledBack = service.getUpdateStatus().getState().name().startsWith("ROLLBACK_");
            return rolledBack && !changed.contains(StackPart.name(service)) ? waiting.expectRollback() : waiting;
        }, progress, endsAtFirstFailure);
    }

    List<Service> services() {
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
}
