package io.osmia.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.model.FormerSpecs;
import io.osmia.settings.ServiceWrites;
import io.osmia.stack.internal.deploy.StackDiff;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.StackServiceChange;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The history of a stack, and the changes that lead back to one of its revisions. */
public final class StackRollback {

    private final OsmiaClient client;
    private final String stack;
    private final List<StackRevision> revisions;

    public StackRollback(OsmiaClient client, String stack) {
        this.client = client.linearizable();
        this.stack = stack;
        this.revisions = new StoredStack(client, new Namespace(stack)).revisions();
    }

    /** The oldest first. */
    public List<StackRevision> revisions() {
        return revisions;
    }

    /** 0 if nothing is recorded. */
    public long current() {
        return revisions.isEmpty() ? 0 : revisions.getLast().getNumber();
    }

    /** The newest earlier revision that has not failed. */
    public long previous() {
        for (StackRevision revision : revisions.reversed()) {
            if (revision.getNumber() < current() && !revision.getFailed()) {
                return revision.getNumber();
            }
        }
        boolean olderThanItsHistory =
                current() > 0 && revisions.getFirst().getNumber() == 1 && !specsAt(0, services()).isEmpty();
        if (olderThanItsHistory) {
            return 0;
        }
        throw new StackException("stack " + stack + " has no earlier working revision; see 'osmia stack history "
                + stack + "', and name one with --to");
    }

    /**
     * The changes that undo all later revisions, checked by the leader.
     *
     * @throws StackException if a spec is not kept, or a change would be refused
     */
    public StackChanges to(long number, Consumer<String> warnings) {
        if (number > current() || number < current() - revisions.size()) {
            throw new StackException("stack " + stack + " has no revision " + number + "; 'osmia stack history " + stack
                    + "' lists them");
        }
        Map<String, Service> stored = services();
        Map<String, ServiceSpec> wanted = specsAt(number, stored);
        List<StackChange> changes = new ArrayList<>();
        stored.forEach(
                (name, service) -> {
                    if (!wanted.containsKey(name)) {
                        changes.add(StackDiff.removal(service));
                    }
                });
        wanted.forEach((name, spec) -> {
            Service present = stored.get(name);
            if (!spec.hasTask()) {
                throw new StackException("the spec of service " + name + " in revision " + number
                        + " is not kept; deploy the file of that revision");
            }
            if (present == null) {
                changes.add(new StackChange(name, "",
                        TrialRequest.newBuilder().setCreateService(CreateServiceRequest.newBuilder().setSpec(spec))));
            } else if (!present.getSpec().equals(spec)) {
                changes.add(update(present, spec));
            }
        });
        changes.sort(Comparator.comparing(StackChange::write,
                ServiceWrites.rollbackOrder(changes.stream().map(StackChange::write).toList(),
                        List.copyOf(wanted.values()),
                        name -> client.services().handle(name).tasks())));
        return new StackChanges(StackDiff.checked(client, changes, new Findings(warnings)));
    }

    /** Returns the changes of {@link #to}, and refuses them if they would remove the whole stack. */
    public StackChanges keepingStack(StackChanges changes, long number) {
        if (changes.changes().stream().allMatch(change -> change.request().hasRemoveService())
                && changes.changes().size() == services().size()) {
            throw new StackException(
                    "stack " + stack + " had no services in revision " + number + "; 'osmia stack rm' removes it");
        }
        return changes;
    }

    private Map<String, Service> services() {
        return new StoredStack(client, new Namespace(stack)).services();
    }

    /** In the order of the last deployments. A spec that is not kept has no task. */
    private Map<String, ServiceSpec> specsAt(long number, Map<String, Service> stored) {
        Map<String, ServiceSpec> specs = new LinkedHashMap<>();
        stored.forEach((name, service) -> specs.put(name, service.getSpec()));
        revisions.reversed().stream().takeWhile(revision -> revision.getNumber() > number)
                .flatMap(revision -> revision.getChangesList().stream()).forEach(change -> {
                    ServiceSpec later = specs.remove(change.getService());
                    if (change.hasBefore()) {
                        specs.put(change.getService(),
                                undone(change, later == null ? ServiceSpec.getDefaultInstance() : later));
                    }
                });
        return specs;
    }

    private static ServiceSpec undone(StackServiceChange change, ServiceSpec later) {
        ServiceSpec.Builder spec = FormerSpecs.restored(change.getFormer(), later).toBuilder();
        if (change.hasFormerReplicas()) {
            spec.getReplicatedBuilder().setReplicas(change.getFormerReplicas());
        }
        return spec.build();
    }

    /** A rollback of the service, where that leads to the spec: it needs no promotion, and restores the credentials. */
    private static StackChange update(Service present, ServiceSpec spec) {
        UpdateServiceRequest.Builder request = UpdateServiceRequest.newBuilder().setServiceId(present.getId())
                .setServiceVersion(present.getMeta().getVersion()).setSpec(spec);
        if (withoutCredentials(present.getPreviousSpec()).equals(withoutCredentials(spec))) {
            request.setRollback(UpdateServiceRequest.Rollback.PREVIOUS).setSpec(present.getPreviousSpec());
        }
        return new StackChange(spec.getAnnotations().getName(), "",
                TrialRequest.newBuilder().setUpdateService(request).build(), present.getSpec());
    }

    private static ServiceSpec withoutCredentials(ServiceSpec spec) {
        ServiceSpec.Builder rest = spec.toBuilder();
        if (spec.getTask().hasContainer()) {
            rest.getTaskBuilder().getContainerBuilder().clearPullOptions();
        }
        return rest.build();
    }
}
