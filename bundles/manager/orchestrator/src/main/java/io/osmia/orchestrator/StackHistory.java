package io.osmia.orchestrator;

import io.osmia.settings.OneOffJobs;
import io.osmia.settings.Schedule;
import io.osmia.settings.StoppedSpecs;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.StackRevisions;
import io.osmia.wire.osmia.StackServiceChange;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last deployments of each stack (rule 1.4.23). A revision names the former specs of the services that it has changed; the
 * specs themselves are in {@link SpecHistory}.
 *
 * @param deployment the id that a client sends with all writes of one deployment; empty for other clients
 */
public record StackHistory(String author, String deployment) {

    private static final RecordKind<StackRevisions> RECORDS =
            new RecordKind<>("osmia.stack-revisions", "histories of stacks", StackRevisions.getDefaultInstance());
    /** Follows the id of a deployment in the revision of its rollback. */
    public static final String ROLLBACK = ".rollback";

    private static final int LENGTH = 10;
    /** The record has to fit into the transaction of a service. */
    private static final int MOST_BYTES = 128 * 1024;
    /** Docker asks a registry between two writes of one deployment. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(30);
    private static final DirtyCheck DIRTY = new DirtyCheck((_, _) -> true);

    /** The revisions with the former specs, the oldest first. */
    public static StackRevisions of(View view, String stack) {
        StackRevisions.Builder history = RECORDS.get(view, key(stack)).toBuilder();
        history.getRevisionsBuilderList().forEach(
                revision -> revision.getChangesBuilderList().forEach(change -> addFormerSpec(view, stack, change)));
        return history.build();
    }

    /**
     * Records a write to a service. Call it before the write, because it judges the last revision by the stored services.
     *
     * @param before null for a creation
     * @param after null for a removal
     */
    public void add(Tx tx, @Nullable ServiceSpec before, @Nullable ServiceSpec after) {
        ServiceSpec named = before != null ? before : after;
        if (named == null || stack(named).isEmpty() || OneOffJobs.is(named.getTask())) {
            return;
        }
        String stack = stack(named);
        String name = named.getAnnotations().getName();
        if (after == null && deployment.isEmpty() && isLastService(tx, stack, name)) {
            RECORDS.remove(tx, key(stack));
            return;
        }
        StackServiceChange change = change(name, before == null ? null : StoppedSpecs.started(before), after);
        if (change.getBefore() == change.getAfter() && (deployment.isEmpty() || !change.hasFormerReplicas())) {
            return;
        }
        StackRevisions.Builder history = RECORDS.get(tx, key(stack)).toBuilder();
        revisionFor(tx, stack, history, name).setTime(tx.now()).addChanges(change);
        if (after == null) {
            // The history of the service is removed with it.
            history.getRevisionsBuilderList().stream().flatMap(revision -> revision.getChangesBuilderList().stream())
                    .filter(each -> each.getService().equals(name)).forEach(each -> addFormerSpec(tx, stack, each));
        }
        RECORDS.putIfRoom(tx, key(stack), bounded(history));
    }

    /** The revision of the service's stack that has made this revision of the service; empty if it is not kept. */
    public static Optional<StackRevision> containing(View view, Service service, ServiceRevision made) {
        String name = service.getSpec().getAnnotations().getName();
        return RECORDS.get(view, key(stack(service.getSpec()))).getRevisionsList().stream()
                .filter(revision -> !Times.of(revision.getTime()).isBefore(Times.of(made.getTime())))
                .filter(revision -> revision.getChangesList().stream()
                        .anyMatch(change -> change.getService().equals(name)
                                && change.getAfter() == made.getChecksum() && change.getBefore() != change.getAfter()))
                .findFirst();
    }

    /** Keeps rollbacks of the stack away from the revision of this deployment, even if its tasks run at times. */
    public void markFailed(Tx tx, String stack) {
        StackRevisions.Builder history = RECORDS.get(tx, key(stack)).toBuilder();
        for (StackRevision.Builder revision : history.getRevisionsBuilderList()) {
            if (revision.getDeployment().equals(deployment)) {
                revision.setFailed(true);
                RECORDS.putIfRoom(tx, key(stack), history.build());
            }
        }
    }

    private static StackServiceChange change(String name, @Nullable ServiceSpec before, @Nullable ServiceSpec after) {
        StackServiceChange.Builder change = StackServiceChange.newBuilder().setService(name);
        if (after != null) {
            change.setAfter(SpecHistory.checksum(after));
        }
        if (before != null) {
            change.setBefore(SpecHistory.checksum(before));
            if (before.hasReplicated() && (after == null || !after.getReplicated().equals(before.getReplicated()))) {
                change.setFormerReplicas(before.getReplicated().getReplicas());
            }
        }
        return change.build();
    }

    private StackRevision.Builder revisionFor(Tx tx, String stack, StackRevisions.Builder history, String service) {
        long number = 1;
        if (history.getRevisionsCount() > 0) {
            StackRevision.Builder last = history.getRevisionsBuilderList().getLast();
            if (continues(tx, last.build(), service)) {
                return last;
            }
            last.setFailed(last.getFailed() || hasFailed(tx, stack, history.getRevisionsList()));
            number = last.getNumber() + 1;
        }
        return history.addRevisionsBuilder().setNumber(number).setAuthor(author).setDeployment(deployment);
    }

    private boolean continues(Tx tx, StackRevision last, String service) {
        return last.getAuthor().equals(author) && last.getDeployment().equals(deployment)
                && last.getChangesList().stream().noneMatch(change -> change.getService().equals(service))
                && (!deployment.isEmpty() || Times.of(last.getTime()).plus(LONGEST_GAP).isAfter(Times.of(tx.now())));
    }

    /** The last revision also contains the specs of failed revisions right before it. */
    private static boolean hasFailed(View view, String stack, List<StackRevision> revisions) {
        List<StackServiceChange> changes = new ArrayList<>(revisions.getLast().getChangesList());
        boolean rolledBack = changes.stream().anyMatch(change -> service(view, stack, change.getService())
                .filter(service -> !SpecHistory.hasChecksum(service.getSpec(), change.getAfter())).isPresent());
        revisions.reversed().stream().skip(1).takeWhile(StackRevision::getFailed)
                .forEach(failed -> changes.addAll(failed.getChangesList()));
        return rolledBack || changes.stream().map(StackServiceChange::getService).distinct()
                .flatMap(name -> service(view, stack, name).stream()).anyMatch(service -> !hasRun(view, service));
    }

    private static boolean hasRun(View view, Service service) {
        ServiceSpec spec = service.getSpec();
        if (service.getUpdateStatus().getState() == UpdateState.PAUSED
                || Staging.isUnpromoted(RecordKind.STAGED_UPDATE.get(view, service.getId()))) {
            return false;
        }
        if (Schedule.isPeriodic(spec) || (spec.hasReplicated() && spec.getReplicated().getReplicas() == 0)) {
            return true;
        }
        List<Task> tasks = view.find(Table.TASKS, By.service(service.getId()));
        return tasks.isEmpty() || tasks.stream()
                .anyMatch(task -> (task.getStatus().getState() == TaskState.RUNNING
                        || task.getStatus().getState() == TaskState.COMPLETE)
                        && !DIRTY.dirtyOn(service, task, () -> view.get(Table.NODES, task.getNodeId())));
    }

    private static void addFormerSpec(View view, String stack, StackServiceChange.Builder change) {
        if (change.hasBefore() && !change.hasFormer()) {
            service(view, stack, change.getService())
                    .flatMap(service -> SpecHistory.find(view, service, change.getBefore()))
                    .ifPresent(change::setFormer);
        }
    }

    private static StackRevisions bounded(StackRevisions.Builder history) {
        while (history.getRevisionsCount() > LENGTH || (history.getRevisionsCount() > 1 && isTooLarge(history))) {
            history.removeRevisions(0);
        }
        if (isTooLarge(history)) {
            history.getRevisionsBuilder(0).getChangesBuilderList().getLast().clearFormer();
        }
        return history.build();
    }

    private static boolean isTooLarge(StackRevisions.Builder history) {
        return history.build().getSerializedSize() > MOST_BYTES;
    }

    private static boolean isLastService(View view, String stack, String name) {
        return view.find(Table.SERVICES, By.namePrefix(stack + "_")).stream().map(Service::getSpec)
                .filter(spec -> !OneOffJobs.is(spec.getTask()))
                .noneMatch(spec -> stack(spec).equals(stack) && !spec.getAnnotations().getName().equals(name));
    }

    private static Optional<Service> service(View view, String stack, String name) {
        return view.find(Table.SERVICES, By.name(name)).stream()
                .filter(service -> stack(service.getSpec()).equals(stack)).findFirst();
    }

    private static String stack(ServiceSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault("com.docker.stack.namespace", "");
    }

    /** Names of stacks may differ in case alone; names of resources may not. */
    public static String key(String stack) {
        return UUID.nameUUIDFromBytes(stack.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The specs of removed services that a rollback of their stack would create again. */
    public static Stream<ServiceSpec> removedServices(View view, boolean lastRevisionOnly) {
        return RECORDS.keys(view).stream()
                .flatMap(key -> RECORDS.get(view, key).getRevisionsList().reversed().stream()
                        .limit(lastRevisionOnly ? 1 : Long.MAX_VALUE))
                .flatMap(revision -> revision.getChangesList().stream())
                .filter(StackServiceChange::hasFormer).map(StackServiceChange::getFormer);
    }

    /** Whether the rollback of a deployment has given the service its present spec. */
    public static boolean wasTakenBack(View view, Service service) {
        return containing(view, service, SpecHistory.of(view, service).getLast())
                .filter(made -> made.getDeployment().endsWith(ROLLBACK)).isPresent();
    }
}
