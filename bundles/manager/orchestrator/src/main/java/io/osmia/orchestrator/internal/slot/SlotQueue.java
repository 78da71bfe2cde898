package io.osmia.orchestrator.internal.slot;

import io.osmia.orchestrator.internal.slot.SlotPlan.Concern;
import io.osmia.orchestrator.internal.task.SlotKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which slots need a decision, and when. It has no other memory, and a new leader fills it from the store. */
public final class SlotQueue {

    private record Timer(Instant at, SlotKey key) {}

    private final SortedSet<SlotKey> due = new TreeSet<>();
    /** The slots whose last plan has a wider concern than failures. */
    private final NavigableMap<SlotKey, SlotPlan> open = new TreeMap<>();
    private final NavigableSet<SlotKey> ofService = new TreeSet<>();
    private final SortedSet<SlotKey> ofCluster = new TreeSet<>();
    private final NavigableSet<Timer> timers = new TreeSet<>(Comparator.comparing(Timer::at).thenComparing(Timer::key));
    /** The ids of the services whose tasks have changed. */
    private final SortedSet<String> changedServices = new TreeSet<>();
    private Concern changed = Concern.FAILURES;

    public void mark(SlotKey key) {
        due.add(key);
    }

    public boolean isOpen(SlotKey key) {
        return open.containsKey(key);
    }

    /** Notes a change of any task. */
    public void taskChanged(String serviceId) {
        if (!ofService.isEmpty()) {
            changedServices.add(serviceId);
        }
        if (changed == Concern.FAILURES && !ofCluster.isEmpty()) {
            changed = Concern.CLUSTER;
        }
    }

    /** Notes a change of an object other than a task. */
    public void surroundingsChanged() {
        if (!open.isEmpty()) {
            changed = Concern.SLOT;
        }
    }

    /** Removes and returns the slots that need a decision. */
    public List<SlotKey> takeDue(Instant now) {
        due.addAll(changed == Concern.SLOT ? open.keySet() : changed == Concern.CLUSTER ? ofCluster : Set.of());
        changed = Concern.FAILURES;
        changedServices.forEach(id -> due.addAll(ofService.subSet(SlotKey.on(id, ""), SlotKey.on(id + '\0', ""))));
        changedServices.clear();
        timers.stream().takeWhile(timer -> !timer.at().isAfter(now)).forEach(timer -> due.add(timer.key()));
        List<SlotKey> taken = List.copyOf(due);
        due.clear();
        taken.forEach(this::forget);
        return taken;
    }

    /** Remembers what the plan waits for. A slot has one plan for each of its sets. */
    public void planned(SlotKey key, SlotPlan plan) {
        if (plan.concern() == Concern.FAILURES) {
            return;
        }
        // The gate can refuse a stop in its transaction, after another loop has stopped a task of the service.
        Concern concern = plan.all(SlotPlan.Stop.class).isEmpty() ? plan.concern() : Concern.SERVICE;
        SlotPlan waits =
                new SlotPlan(List.of(), "", plan.due(), concern).or(() -> open.getOrDefault(key, SlotPlan.REST));
        forget(key);
        open.put(key, waits);
        if (waits.concern() == Concern.SERVICE) {
            ofService.add(key);
        } else if (waits.concern() == Concern.CLUSTER) {
            ofCluster.add(key);
        }
        if (!waits.due().equals(Instant.MAX)) {
            timers.add(new Timer(waits.due(), key));
        }
    }

    private void forget(SlotKey key) {
        if (open.remove(key) instanceof SlotPlan former) {
            ofService.remove(key);
            ofCluster.remove(key);
            timers.remove(new Timer(former.due(), key));
        }
    }

    public @Nullable Instant deadline() {
        if (!due.isEmpty() || !changedServices.isEmpty() || changed != Concern.FAILURES) {
            return Instant.EPOCH;
        }
        return timers.isEmpty() ? null : timers.first().at();
    }
}
