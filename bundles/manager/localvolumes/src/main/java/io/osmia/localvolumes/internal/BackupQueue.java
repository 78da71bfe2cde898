package io.osmia.localvolumes.internal;

import io.osmia.availability.TaskConditions;
import io.osmia.model.Ownership;
import io.osmia.model.TaskFacts;
import io.osmia.roles.Clock;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.BackupOrigin;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.TaskCondition.Availability;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which scheduled backups begin next. Runs follow each other, since they lock one repository. Other services overtake one whose
 * backup command is slow. Its own slots never do: two replicas with their own data must not be paused or stopped together. Thread-safe.
 */
public final class BackupQueue {
    /** The longest wait after a failure. */
    private static final Duration RETRY = Duration.ofHours(1);

    /** The longest wait for the task that a backup has stopped. */
    private static final Duration RESTART = Duration.ofMinutes(10);
    /** How long a backup command holds up other services. */
    private static final Duration SLOW_COMMAND = Duration.ofMinutes(10);

    private static final Duration OVERDUE = Duration.ofHours(6);

    /** @param noted when this leader learnt the time, which may have passed long before */
    private record Due(Instant last, Instant time, Instant noted) {

        /** Whether the backup is due. It also is if a wrong clock has put the last attempt into the future. */
        boolean isReached(Instant now) {
            return !now.isBefore(time) || now.plus(RETRY).isBefore(last);
        }
    }

    /** A backup that runs, or whose task is not back yet. */
    private static final class Turn {
        final Instant begun;
        final boolean wasAvailable;
        boolean isSlow;
        @Nullable
        Instant ended;

        Turn(Instant begun, boolean wasAvailable) {
            this.begun = begun;
            this.wasAvailable = wasAvailable;
        }
    }

    private final Clock clock;
    private final GateWaits waits;

    /** A slot moves to the end when it is taken, so one that cannot begin holds up no other. */
    private final SequencedMap<VolumeSlot, Due> due = new LinkedHashMap<>();
    private final Map<VolumeSlot, Turn> turns = new TreeMap<>();

    public BackupQueue(Clock clock) {
        this.clock = clock;
        this.waits = new GateWaits(clock);
    }

    public synchronized void review(View view, List<VolumeSlot> slots) {
        slots.forEach(slot -> next(view, slot)
                .ifPresentOrElse(time -> due.merge(slot, new Due(last(view, slot), time, clock.now()),
                        (former, next) -> former.time.equals(time) ? former : next), () -> due.remove(slot)));
        slots.stream().filter(slot -> !isDue(slot)).forEach(waits::end);
    }

    synchronized boolean isEmpty() {
        return due.isEmpty();
    }

    /** The slots whose backups have to begin now, in one run. Call {@link #ended} for each, also if it fails or is refused. */
    public synchronized List<VolumeSlot> take(Supplier<View> views) {
        View view = views.get(); // under the lock, so that it has the stops of all ended backups
        turns.entrySet().removeIf(turn -> isOver(view, turn.getKey(), turn.getValue()));
        if (!turns.values().stream().allMatch(turn -> turn.isSlow)) {
            return List.of();
        }
        List<VolumeSlot> run = new ArrayList<>();
        for (VolumeSlot slot : due.keySet()) {
            if (isDue(slot) && !hasTurn(slot.serviceId()) && (run.isEmpty() || belongsTo(view, slot, run))
                    && passesGate(view, slot)) {
                run.add(slot);
            }
        }
        for (VolumeSlot slot : run) {
            turns.put(slot, new Turn(clock.now(), !isUnavailable(view, slot)));
            due.putLast(slot, due.get(slot));
        }
        run.sort(Comparator.comparing(slot -> slot.name(view)));
        return run;
    }

    /** Whether the slot shares a volume with the run, or is the first one of another service of its stack. */
    private static boolean belongsTo(View view, VolumeSlot slot, List<VolumeSlot> run) {
        boolean isOfStack = !stack(view, slot).isEmpty() && stack(view, slot).equals(stack(view, run.getFirst()));
        if (isOfStack && run.stream().noneMatch(other -> other.serviceId().equals(slot.serviceId()))) {
            return true;
        }
        List<String> names = slot.stored(view).getVolumesList();
        List<VolumeSlot> alike = run.stream()
                .filter(other -> !Collections.disjoint(names, other.stored(view).getVolumesList())).toList();
        return !alike.isEmpty() && new BackupGroup(alike.stream().map(other -> other.read(view)).toList())
                .sharesWith(view, slot.read(view));
    }

    private static String stack(View view, VolumeSlot slot) {
        return slot.spec(view).getAnnotations().getLabelsOrDefault(Ownership.STACK_LABEL, "");
    }

    /** Called often while the slot's backup command runs. */
    synchronized void commandRuns(VolumeSlot slot) {
        if (turns.get(slot) instanceof Turn turn && clock.now().isAfter(turn.begun.plus(SLOW_COMMAND))) {
            turn.isSlow = true;
        }
    }

    public synchronized void ended(VolumeSlot slot) {
        Objects.requireNonNull(turns.get(slot)).ended = clock.now();
    }

    private boolean hasTurn(String serviceId) {
        return turns.keySet().stream().anyMatch(slot -> slot.serviceId().equals(serviceId));
    }

    private boolean isOver(View view, VolumeSlot slot, Turn turn) {
        if (turn.ended == null) {
            return false;
        }
        boolean awaitsTask = turn.wasAvailable && isUnavailable(view, slot);
        return !awaitsTask || !clock.now().isBefore(turn.ended.plus(RESTART));
    }

    private static boolean isUnavailable(View view, VolumeSlot slot) {
        List<Task> wanted = slot.tasks(view, TaskFacts::isWanted);
        return !wanted.isEmpty() && wanted.stream()
                .allMatch(task -> TaskConditions.of(view, task).availability() == Availability.UNAVAILABLE);
    }

    private boolean passesGate(View view, VolumeSlot slot) {
        Optional<String> veto = new OperationStops(view).vetoOfUnattendedBackup(slot);
        veto.ifPresentOrElse(reason -> waits.note(slot, reason), () -> waits.end(slot));
        return veto.isEmpty();
    }

    /** The due backups that the gate holds up. */
    GateWaits waits() {
        return waits;
    }

    /** The slots whose backup should have begun long ago. */
    synchronized List<VolumeSlot> overdue() {
        Instant longAgo = clock.now().minus(OVERDUE);
        return due.entrySet().stream()
                .filter(slot -> slot.getValue().time.isBefore(longAgo) && slot.getValue().noted.isBefore(longAgo))
                .map(Map.Entry::getKey).filter(slot -> waits.veto(slot).isEmpty()).sorted().toList();
    }

    private static Instant last(View view, VolumeSlot slot) {
        SlotVolumes record = slot.stored(view);
        return Times
                .of(!record.hasBackupTried() && view.get(Table.SERVICES, slot.serviceId()) instanceof Service service
                        ? service.getMeta().getCreatedAt()
                        : record.getBackupTried());
    }

    static Optional<Instant> next(View view, VolumeSlot slot) {
        SlotVolumes record = slot.stored(view);
        if (!(view.get(Table.SERVICES, slot.serviceId()) instanceof Service service) || record.getReleased()
                || record.getVolumesCount() == 0 || record.getStopped() || record.getRejoins()
                || record.getOperation().getStep() != Step.ENDED || slot.tasks(view, TaskFacts::isWanted).isEmpty()
                || BackupOrigin.isRehearsal(view)) {
            return Optional.empty();
        }
        Instant last = last(view, slot);
        return ServiceSettings.BACKUP.find(service.getSpec()).map(times -> times.next(last))
                .map(next -> record.getBackupError().isEmpty() ? next
                        : Collections.min(List.of(next, last.plus(RETRY))));
    }

    private boolean isDue(VolumeSlot slot) {
        return due.get(slot) instanceof Due one && one.isReached(clock.now());
    }
}
