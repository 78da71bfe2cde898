package io.osmia.dashboard;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.TextFormat;
import io.grpc.Channel;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackOperation;
import io.osmia.stack.StackPromotion;
import io.osmia.stack.StackRollback;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.wire.HeapSize;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.PageStackRequest;
import io.osmia.wire.osmia.PageStackResponse;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** Plans or makes one change of a stack, as a client with the rights of the page's user. */
final class StackAction {

    private final OsmiaClient client;
    private final Stacks stacks;
    private final StackOperation operation;
    private final PageStackRequest request;
    private final String name;
    private final MemoryLease memory;
    private final PageStackResponse.Builder response = PageStackResponse.newBuilder();

    StackAction(Channel api, PageStackRequest request, MemoryLease memory) {
        this.client = OsmiaClient.over(api);
        this.stacks = new Stacks(client.linearizable());
        this.request = request;
        this.name = request.getStack();
        this.memory = memory;
        this.operation = new StackOperation(client, name);
    }

    PageStackResponse run() {
        try {
            Stacks.checkedName(name);
            switch (request.getAction()) {
                case EXPORT -> export();
                case DEPLOY -> planOrApply(deployment(), this::deploy);
                case ROLL_BACK -> planOrApply(rollback(), this::deploy);
                case PROMOTE -> planOrApply(StackPromotion.of(name, services()).asUpdates(), operation::apply);
                case REMOVE -> planOrApply(new StackChanges(found(stacks.removal(name).changes())), operation::apply);
                case UNRECOGNIZED -> throw new StackException("the manager does not know this action; reload the page");
            }
        } catch (StackException e) {
            response.addAllProblems(e.problems());
        }
        return response.addAllWarnings(operation.warnings()).build();
    }

    private List<Service> services() {
        return found(stacks.services(name));
    }

    private <T> List<T> found(List<T> parts) {
        if (parts.isEmpty()) {
            throw new StackException("stack " + name + " not found");
        }
        return parts;
    }

    private void export() {
        services().forEach(service -> memory.add(HeapSize.of(service)));
        response.setFile(stacks.export(name, response::addWarnings));
    }

    private StackChanges deployment() {
        StackChanges changes = operation.toFiles(
                UploadedFiles.input(request.getFilesMap(), memory).withCompose(request.getCompose()),
                request.getPrune(),
                request.getKeepDigests() ? DeployOptions.Resolve.CHANGED : DeployOptions.Resolve.DEFAULT);
        return request.getAllowOtherData() ? changes : operation.keepingData(changes, "add --allow-other-data");
    }

    private StackChanges rollback() {
        found(stacks.services(name));
        StackRollback history = new StackRollback(client, name);
        return operation.toRevision(history, request.getRevision() == 0 ? history.previous() : request.getRevision());
    }

    private void planOrApply(StackChanges changes, Consumer<StackChanges> apply) {
        String prefix = hash(changes) + ".";
        response.addAllMounts(changes.mounts());
        if (request.getFingerprint().isEmpty()) {
            // The random part tells equal plans apart in StackResults.
            response.setPlan(plan(changes)).setFingerprint(prefix + UUID.randomUUID());
        } else if (request.getFingerprint().startsWith(prefix)) {
            apply.accept(changes);
            response.setApplied(true);
        }
    }

    /** Without the versions of services, which also grow with the progress of an update. The text of a message has its maps sorted. */
    private static String hash(StackChanges changes) {
        Hasher hash = Hashing.sha256().newHasher();
        for (StackChange change : changes.changes()) {
            TrialRequest.Builder write = change.request().toBuilder();
            if (write.hasUpdateService()) {
                write.getUpdateServiceBuilder().clearServiceVersion();
            }
            hash.putUnencodedChars(TextFormat.printer().printToString(write))
                    .putUnencodedChars(TextFormat.printer().printToString(change.former()));
        }
        return hash.hash().toString();
    }

    private GetPlanResponse plan(StackChanges changes) {
        if (request.getAction() == PageStackRequest.Action.REMOVE) {
            // A removal places no task, so its plan is only the list of objects.
            GetPlanResponse.Builder plan = GetPlanResponse.newBuilder();
            changes.changes().stream().filter(change -> change.action().equals("remove"))
                    .forEach(change -> plan.addChangesBuilder().setAction(ObjectChange.Action.REMOVE)
                            .setKind(change.kind()).setName(change.name()));
            return plan.build();
        }
        GetPlanResponse.Builder plan = operation.plan(changes, true).toBuilder();
        if (!operation.warnings().isEmpty() && plan.getOutcome() == GetPlanResponse.Outcome.CHANGE) {
            plan.clearOutcome(); // the leader plans as if every task could start, which a warning may deny
        }
        return plan.build();
    }

    private void deploy(StackChanges changes) {
        operation.deploy(changes,
                SubmitDeploymentRequest.newBuilder().setSource("dashboard")
                        .setAtomic(!request.getNoAtomic() && operation.isAtomic())
                        .setAllowOtherData(request.getAllowOtherData()
                                || request.getAction() == PageStackRequest.Action.ROLL_BACK));
    }
}
