package io.osmia.localvolumes.internal;

import static io.osmia.localvolumes.internal.VolumeNodes.order;
import com.google.common.util.concurrent.Futures;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.model.BackupPause;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One pause of the writers of some backups. No node copies before all have frozen their tasks, and none thaws them before it has copied.
 * So all copies have the files of one moment.
 */
final class WritersPause {

    private static final String TOO_LONG =
            "copying the last changes takes more than " + BackupPause.LIMIT.toSeconds() + " s";

    private final VolumeNodes orders;
    private final List<BackupRun> backups;
    private final String id;
    private final Map<String, List<BackupRun>> byNode;
    private final Map<BackupRun, String> failures = new ConcurrentHashMap<>();

    WritersPause(VolumeNodes orders, List<BackupRun> backups) {
        this.orders = orders;
        this.backups = backups;
        this.id = orders.access().ids().next();
        this.byNode = backups.stream().collect(Collectors.groupingBy(backup -> backup.group().nodeId()));
    }

    /** Returns the backups that have made it fail, with the reasons. If there are some, no copy is of use. */
    Map<BackupRun, String> carryOut() {
        Map<BackupRun, List<String>> writers = new HashMap<>();
        backups.forEach(backup -> writers.put(backup, writers(backup)));
        long end = System.nanoTime() + BackupPause.LIMIT.toNanos();
        Runnable inTime = () -> {
            if (System.nanoTime() - end > 0) {
                throw Refusal.precondition(TOO_LONG).exception();
            }
        };
        inParallel(byNode.keySet(), node -> run(on(node), order(Action.FREEZE, "").setOperationId(id)
                .addAllArguments(on(node).stream().flatMap(backup -> writers.getOrDefault(backup, List.of()).stream())
                        .distinct().toList()),
                inTime));
        boolean allFrozen = failures.isEmpty();
        inParallel(byNode.keySet(), node -> {
            if (allFrozen) {
                inParallel(on(node),
                        backup -> inParallel(backup.lastPasses(), pass -> run(List.of(backup), pass, inTime)));
            }
            thaw(node);
        });
        backups.stream().filter(backup -> !writers.getOrDefault(backup, List.of()).containsAll(writers(backup)))
                .forEach(backup -> failures.putIfAbsent(backup, "a task has started during the pause"));
        return failures;
    }

    private List<BackupRun> on(String nodeId) {
        return byNode.getOrDefault(nodeId, List.of());
    }

    private List<String> writers(BackupRun backup) {
        return backup.group().writers(orders.access().view()).stream().map(Task::getId).toList();
    }

    /** After another failure, the end of the node's time limit is only its effect. */
    private void thaw(String nodeId) {
        try {
            long millis = Long.parseLong(orders.run(nodeId, order(Action.THAW, "").setOperationId(id), () -> {}));
            on(nodeId).forEach(backup -> backup.paused(millis));
        } catch (RefusedException e) {
            if (failures.isEmpty()) {
                on(nodeId).forEach(backup -> failures.put(backup, e.refusal().text()));
            }
        }
    }

    private void run(List<BackupRun> concerned, VolumeOrder.Builder order, Runnable check) {
        try {
            orders.run(concerned.getFirst().group().nodeId(), order, check);
        } catch (RefusedException e) {
            concerned.forEach(backup -> failures.putIfAbsent(backup, e.refusal().text()));
        }
    }

    private static <T> void inParallel(Collection<T> items, Consumer<T> work) {
        List<Future<?>> all = new ArrayList<>();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("backup-pause").factory())) {
            items.forEach(item -> all.add(threads.submit(() -> work.accept(item))));
        }
        all.forEach(Futures::getUnchecked);
    }
}
