package io.osmia.dashboard;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.TextFormat;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.stack.DeployOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackException;
import io.osmia.stack.StackRollback;
import io.osmia.stack.Stacks;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.wire.HeapSize;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.PageStackRequest;
import io.osmia.wire.osmia.PageStackResponse;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Plans or makes one change of a stack, as a client with the rights of the page's user. */
final class StackAction {

    private final OsmiaClient client;
    private final Stacks stacks;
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
    }

    PageStackResponse run() {
        try {
            Stacks.checkedName(name);
            switch (request.getAction()) {
                case EXPORT -> export();
                case DEPLOY -> planOrApply(deployment());
                case ROLL_BACK -> planOrApply(rollback());
                case PROMOTE -> planOrApply(new StackChanges(
                        Stacks.promotable(name, services()).stream().map(StackAction::promotion).toList()));
                case REMOVE -> planOrApply(new StackChanges(found(stacks.removal(name).changes())));
                case UNRECOGNIZED -> throw new StackException("the action is unknown; load the page again");
            }
        } catch (StackException e) {
            response.addAllProblems(e.problems());
        }
        return response.build();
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
        DeployOptions options = new DeployOptions(request.getPrune(),
                request.getKeepDigests() ? DeployOptions.Resolve.CHANGED : DeployOptions.Resolve.DEFAULT,
                _ -> Optional.empty());
        return Stack
                .read(name,
                        UploadedFiles.input(request.getFilesMap(), memory)
                                .withCompose(request.getCompose() || stacks.isCompose(name)),
                        response::addWarnings)
                .changes(client, options, response::addWarnings);
    }

    private StackChanges rollback() {
        int services = services().size();
        StackRollback history = new StackRollback(client, name);
        long target = request.getRevision() == 0 ? history.previous() : request.getRevision();
        StackChanges changes = history.to(target, response::addWarnings);
        if (changes.changes().size() == services
                && changes.changes().stream().allMatch(change -> change.request().hasRemoveService())) {
            throw new StackException(
                    "stack " + name + " had no services in revision " + target + "; remove it instead");
        }
        return changes;
    }

    /** Unlike PromoteService, an update with this label can be planned, and promotes only the planned spec. */
    private static StackChange promotion(Service service) {
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.PROMOTE.key(), StagingLabels.NOW);
        return new StackChange(spec.getAnnotations().getName(), "",
                TrialRequest.newBuilder().setUpdateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(service.getId()).setServiceVersion(service.getMeta().getVersion()).setSpec(spec))
                        .build(),
                service.getSpec());
    }

    private void planOrApply(StackChanges changes) {
        response.setFingerprint(fingerprint(changes)).addAllMounts(changes.mounts());
        if (request.getFingerprint().isEmpty()) {
            response.setPlan(plan(changes.changes()));
        } else if (request.getFingerprint().equals(response.getFingerprint())) {
            apply(changes);
        }
    }

    /** Without the versions of services, which also grow with the progress of an update. The text of a message has its maps sorted. */
    private static String fingerprint(StackChanges changes) {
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

    private GetPlanResponse plan(List<StackChange> changes) {
        if (changes.isEmpty()) {
            return GetPlanResponse.newBuilder().setOutcome(GetPlanResponse.Outcome.NO_CHANGE).build();
        }
        if (request.getAction() == PageStackRequest.Action.REMOVE) {
            // A removal places no task, so its plan is only the list of objects.
            GetPlanResponse.Builder plan = GetPlanResponse.newBuilder();
            changes.stream().filter(change -> change.action().equals("remove"))
                    .forEach(change -> plan.addChangesBuilder().setAction(ObjectChange.Action.REMOVE)
                            .setKind(change.kind()).setName(change.name()));
            return plan.build();
        }
        // The warnings have the findings already, with their lines.
        GetPlanResponse.Builder plan = PlansGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .getPlan(GetPlanRequest.newBuilder().addAllChanges(changes.stream().map(StackChange::planned).toList())
                        .build())
                .toBuilder().clearFindings();
        if (response.getWarningsCount() > 0 && plan.getOutcome() == GetPlanResponse.Outcome.CHANGE) {
            plan.clearOutcome(); // the leader plans as if every task could start, which a warning may deny
        }
        return plan.build();
    }

    private void apply(StackChanges changes) {
        Deque<StackChange> left = new ArrayDeque<>(changes.changes());
        try {
            changes.apply(client, left::remove);
            response.setApplied(true);
        } catch (StatusRuntimeException e) {
            throw e.getStatus().withDescription("stopped at '" + left.element() + "' with " + left.size() + " of "
                    + changes.changes().size() + " changes left: " + e.getStatus().getDescription())
                    .asRuntimeException();
        }
    }
}
