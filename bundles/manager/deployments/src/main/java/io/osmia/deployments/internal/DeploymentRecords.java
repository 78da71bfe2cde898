package io.osmia.deployments.internal;

import io.osmia.model.Ownership;
import io.osmia.orchestrator.StackHistory;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The stored parts of one deployment. Each write is a record of its own, because a transaction cannot hold all specs of a stack. */
public record DeploymentRecords(String key) {

    static final RecordKind<StoredDeployment> DEPLOYMENTS =
            new RecordKind<>("osmia.deployments", "deployments of stacks", StoredDeployment.getDefaultInstance(), true);
    static final RecordKind<ServiceWrite> WRITES =
            new RecordKind<>("osmia.deployment-writes", "writes of deployments", ServiceWrite.getDefaultInstance(),
                    true);

    /** The lists of writes of a deployment. */
    enum Queue {
        /** The writes that are still to be made. The transaction of each one removes it. */
        FORWARD,
        /** For an atomic deployment, the inverse of each write. */
        UNDO,
        /** As {@link #FORWARD}, for the rollback. */
        BACKWARD
    }

    static DeploymentRecords of(String stack, String id) {
        return new DeploymentRecords(StackHistory.key(stack) + "." + id);
    }

    static DeploymentRecords of(StoredDeployment stored) {
        return of(stored.getDeployment().getStack(), stored.getDeployment().getId());
    }

    /** The deployment to which the write with this key belongs. */
    static DeploymentRecords ofWrite(String writeKey) {
        return new DeploymentRecords(writeKey.substring(0, writeKey.lastIndexOf('.')));
    }

    /** The oldest first. */
    public static List<StoredDeployment> all(View view) {
        return withPrefix(view, "");
    }

    /** The oldest first. */
    static List<StoredDeployment> ofStack(View view, String stack) {
        return withPrefix(view, of(stack, "").key);
    }

    private static List<StoredDeployment> withPrefix(View view, String prefix) {
        return DEPLOYMENTS.withPrefix(view, prefix).values().stream()
                .sorted(Comparator.comparingLong(StoredDeployment::getSequence)).toList();
    }

    /** The names of the stacks that have services. Reads all services. */
    static Set<String> stacks(View view) {
        return view.find(Table.SERVICES, By.ALL).stream()
                .map(service -> Ownership.stack(service.getSpec().getAnnotations()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Optional<StoredDeployment> read(View view) {
        return Optional.of(DEPLOYMENTS.get(view, key)).filter(StoredDeployment::hasDeployment);
    }

    /** By their keys, in their order. */
    SortedMap<String, ServiceWrite> writes(View view, Queue queue) {
        return WRITES.withPrefix(view, prefix(queue));
    }

    /** The steps that replace the writes of a queue. */
    List<Consumer<Tx>> filling(View view, Queue queue, List<ServiceWrite> writes) {
        List<Consumer<Tx>> steps = removing(writes(view, queue).keySet());
        for (int i = 0; i < writes.size(); i++) {
            String writeKey = prefix(queue) + String.format(Locale.ROOT, "%06d", i);
            ServiceWrite write = writes.get(i);
            steps.add(tx -> WRITES.put(tx, writeKey, write));
        }
        return steps;
    }

    /** The steps that remove the writes of all queues. */
    List<Consumer<Tx>> clearing(View view) {
        return removing(WRITES.withPrefix(view, key + ".").keySet());
    }

    /** The steps that remove the deployment. */
    List<Consumer<Tx>> removal(View view) {
        List<Consumer<Tx>> steps = clearing(view);
        steps.addFirst(tx -> DEPLOYMENTS.remove(tx, key));
        return steps;
    }

    static List<Consumer<Tx>> removing(Collection<String> writeKeys) {
        List<Consumer<Tx>> steps = new ArrayList<>();
        writeKeys.forEach(writeKey -> steps.add(tx -> WRITES.remove(tx, writeKey)));
        return steps;
    }

    private String prefix(Queue queue) {
        return key + "." + queue.name().toLowerCase(Locale.ROOT) + "-";
    }
}
