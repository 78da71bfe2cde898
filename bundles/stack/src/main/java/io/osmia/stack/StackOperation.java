package io.osmia.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.internal.deploy.DataChanges;
import io.osmia.stack.internal.deploy.Submission;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** One change of a stack that a manager plans or makes for a user of the API or the dashboard. For one thread. */
public final class StackOperation {

    /** Bytes of heap for the lists that an operation reads. In a memory budget, it also limits the number of operations. */
    public static final long LEAST_MEMORY = 1 << 20;

    /** Bytes of heap for a byte of a stack, with its copies as document, spec and request. */
    public static final long HEAP_BYTES = 8;

    private final OsmiaClient client;
    private final Stacks stacks;
    private final String name;
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    /** The services of the files. The unchanged ones have to be ready too. */
    private Set<String> declared = Set.of();

    private boolean atomic;

    /** @param client has the user's rights */
    public StackOperation(OsmiaClient client, String name) {
        this.client = client;
        this.stacks = new Stacks(client.linearizable());
        this.name = name;
    }

    /** The warnings so far, also after a {@link StackException}. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** The changes that lead to the files. A stack in Compose mode keeps that mode. */
    public StackChanges toFiles(StackInput input, boolean prune, DeployOptions.Resolve resolve) {
        Stack stack = Stack.read(name, input.withCompose(input.compose() || stacks.isCompose(name)), warnings::add);
        declared = stack.positions().keySet();
        StackChanges changes = stack.changes(client,
                new DeployOptions(prune, resolve, _ -> Optional.empty()), warnings::add);
        warnings.addAll(new DataChanges(changes.changes()).dropped());
        atomic = stack.isAtomic(changes.changes());
        return changes;
    }

    /** Whether the changes of {@link #toFiles} are atomic by default. False for other changes. */
    public boolean isAtomic() {
        return atomic;
    }

    /** See {@link StackChanges#keepingData}. */
    public StackChanges keepingData(StackChanges changes, String consent) {
        return changes.keepingData(client, consent);
    }

    /** The changes that lead back to a revision, unless they would remove the whole stack. */
    public StackChanges toRevision(StackRollback history, long revision) {
        return history.keepingStack(history.to(revision, warnings::add), revision);
    }

    public GetPlanResponse plan(StackChanges changes) {
        return plan(changes, false);
    }

    /** @param showValues whether the plan has the values of environment variables and command lines */
    public GetPlanResponse plan(StackChanges changes, boolean showValues) {
        if (changes.changes().isEmpty()) {
            return GetPlanResponse.newBuilder().setOutcome(GetPlanResponse.Outcome.NO_CHANGE).build();
        }
        GetPlanRequest request = GetPlanRequest.newBuilder().setShowValues(showValues)
                .addAllChanges(changes.changes().stream().map(StackChange::planned).toList()).build();
        // The warnings have the findings already, with their lines.
        return PlansGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT).getPlan(request)
                .toBuilder().clearFindings().build();
    }

    /** See {@link StackChanges#apply}. */
    public void apply(StackChanges changes) {
        changes.tracking(done -> {
            changes.apply(client, done);
            return Optional.empty();
        }, StackOperation::stopped);
    }

    /** See {@link StackChanges#deploy}. */
    public Optional<Deployment> deploy(StackChanges changes, SubmitDeploymentRequest.Builder settings) {
        return changes.tracking(done -> changes.deploy(client, completed(settings, changes).build(), done),
                StackOperation::stopped);
    }

    /** As {@link #deploy}, but changes no service unless the leader takes the deployment. Empty if no service has to change. */
    public Optional<Deployment> deployOnLeader(StackChanges changes, SubmitDeploymentRequest.Builder settings) {
        SubmitDeploymentRequest request = completed(settings, changes).addAllMounts(changes.mounts()).build();
        return changes.tracking(done -> new Submission(client, request, done).runOnLeader(changes.changes()),
                StackOperation::stopped);
    }

    private SubmitDeploymentRequest.Builder completed(SubmitDeploymentRequest.Builder settings, StackChanges changes) {
        if (changes.changes().stream().anyMatch(change -> change.kind().equals("service"))) {
            settings.addAllWatched(declared);
        }
        return settings.setStack(name).addAllWarnings(warnings);
    }

    private static RuntimeException stopped(String where, StatusRuntimeException refusal) {
        return refusal.getStatus().withDescription(where + ": " + refusal.getStatus().getDescription())
                .asRuntimeException(refusal.getTrailers());
    }
}
