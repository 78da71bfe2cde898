package io.osmia.shell.internal.stack;

import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackRollback;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The steps that the commands which change a stack have in common. */
record StackRun(NodeConnection session, String name) {

    StackRollback history() {
        return new StackRollback(session.client(), StackName.checked(name));
    }

    /** A client that outlasts a change of the leader. */
    OsmiaClient retrying() {
        return session.client().retryingFor(OsmiaClient.RETRY_TIME);
    }

    DeploymentCatalog deployments() {
        return retrying().deployments();
    }

    /** The services after a write. */
    List<Service> services() {
        OsmiaClient client = retrying().linearizable();
        return client.retry(() -> new Stacks(client).services(name));
    }

    /** Waits until no task of the services with these names is left on a node. */
    void awaitStop(Predicate<String> services, Instant end) {
        new StackStopWait(session, retrying().linearizable(), name).await(services, end);
    }

    void say(String line) {
        session.out().println(VisibleText.line(line));
        session.out().flush();
    }

    void warn(String warning) {
        Warning.print(session, warning);
    }

    /** Prints the problems of a step that writes nothing. */
    <T> T prepare(Supplier<T> step) {
        try {
            return step.get();
        } catch (StackException e) {
            throw Failure.refused(FileOptions.lastProblem(e, session) + "; nothing was changed");
        }
    }

    /** @param remedy the advice if it stops halfway */
    void apply(StackChanges changes, String remedy) {
        printing(changes, remedy, done -> {
            changes.apply(session.client(), done);
            return Optional.empty();
        });
    }

    /** As {@link #apply}, for {@link StackChanges#deploy}. */
    Optional<Deployment> deploy(StackChanges changes, SubmitDeploymentRequest.Builder settings, String remedy) {
        return printing(changes, remedy,
                done -> changes.deploy(session.client(), settings.setStack(name).build(), done));
    }

    /** As {@link #apply}, for {@link StackChanges#deployAnyway}. */
    Optional<Deployment> deployAnyway(StackChanges changes, SubmitDeploymentRequest.Builder settings, String remedy) {
        return printing(changes, remedy,
                done -> changes.deployAnyway(session.client(), settings.setStack(name).build(), done));
    }

    private Optional<Deployment> printing(StackChanges changes, String remedy,
            Function<Consumer<StackChange>, Optional<Deployment>> writes) {
        return changes.tracking(done -> writes.apply(done.andThen(change -> print(session, change))),
                (where, refusal) -> {
                    warn(where + "; " + remedy);
                    return refusal;
                });
    }

    void rollBack(StackChanges changes, long revision) {
        deploy(changes,
                SubmitDeploymentRequest.newBuilder().setSource("rollback to revision " + revision)
                        .setAllowOtherData(true),
                "'osmia stack rollback " + name + " --to " + revision + "' applies them");
    }

    static void print(NodeConnection session, StackChange change) {
        session.out().println(VisibleText.line(change.kind() + " " + change.name() + " " + change.action() + "d"));
        session.out().flush();
    }
}
