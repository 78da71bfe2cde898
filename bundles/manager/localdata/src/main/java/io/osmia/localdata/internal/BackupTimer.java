package io.osmia.localdata.internal;

import io.osmia.data.TaskConditions;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the backups that are due, one after the other, since they lock one repository. Other services overtake one whose backup
 * command is slow. Its own slots never do: they may share a volume, and two replicas must not be stopped together.
 */
final class BackupTimer {

    private static final Logger LOG = LoggerFactory.getLogger(BackupTimer.class);
    private static final Duration TICK = Duration.ofSeconds(1);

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

    private final Clock clock;
    private final Executor threads;
    private final Supplier<View> views;
    private final BiConsumer<VolumeSlot, Runnable> backUp;
    private final Map<VolumeSlot, Due> due = new ConcurrentHashMap<>();
    private final Set<String> busyServices = ConcurrentHashMap.newKeySet();
    private final GateWaits waits;
    private boolean started; // used by the caller of review

    /** @param backUp returns when the backup has ended; calls its second argument often while a backup command runs */
    BackupTimer(Clock clock, Executor threads, Supplier<View> views, BiConsumer<VolumeSlot, Runnable> backUp) {
        this.clock = clock;
        this.threads = threads;
        this.views = views;
        this.backUp = backUp;
        this.waits = new GateWaits(clock);
    }

    /** The due backups that the gate holds up. */
    GateWaits waits() {
        return waits;
    }

    void review(View view, List<VolumeSlot> slots) {
        slots.forEach(slot -> next(view, slot)
                .ifPresentOrElse(time -> due.merge(slot, new Due(last(view, slot), time, clock.now()),
                        (former, next) -> former.time.equals(time) ? former : next), () -> due.remove(slot)));
        slots.stream().filter(slot -> !isDue(slot)).forEach(waits::end);
        if (!started && !due.isEmpty()) {
            started = true;
            threads.execute(this::run);
        }
    }

    /** The slots whose backup should have begun long ago. */
    List<VolumeSlot> overdue() {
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

    private void backUpAndAwaitTask(VolumeSlot slot, Runnable duringCommand) {
        boolean wasUp = !isUnavailable(slot);
        backUp.accept(slot, duringCommand);
        Instant limit = clock.now().plus(RESTART);
        while (wasUp && isUnavailable(slot) && clock.now().isBefore(limit)
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TICK.toNanos());
        }
    }

    private boolean isUnavailable(VolumeSlot slot) {
        View view = views.get();
        List<Task> wanted = slot.tasks(view, TaskFacts::isWanted);
        return !wanted.isEmpty() && wanted.stream()
                .allMatch(task -> TaskConditions.of(view, task).availability() == Availability.UNAVAILABLE);
    }

    /** Starts a backup. The latch opens when the next one may begin. */
    private CountDownLatch start(VolumeSlot slot) {
        CountDownLatch next = new CountDownLatch(1);
        Instant slow = clock.now().plus(SLOW_COMMAND);
        threads.execute(() -> {
            try {
                backUpAndAwaitTask(slot, () -> {
                    if (clock.now().isAfter(slow)) {
                        next.countDown();
                    }
                });
            } catch (RuntimeException e) {
                LOG.debug("the backup of {} cannot begin yet: {}", slot, e.toString());
            } finally {
                busyServices.remove(slot.serviceId());
                next.countDown();
            }
        });
        return next;
    }

    private boolean isDue(VolumeSlot slot) {
        return due.get(slot) instanceof Due one && one.isReached(clock.now());
    }

    private boolean passesGate(VolumeSlot slot) {
        Optional<String> veto = new OperationStops(views.get()).vetoOfUnattendedBackup(slot);
        veto.ifPresent(reason -> waits.note(slot, reason));
        if (veto.isEmpty() || !isDue(slot)) { // a review may have ended the wait meanwhile
            waits.end(slot);
        }
        return veto.isEmpty();
    }

    private void run() {
        try {
            while (true) {
                for (VolumeSlot slot : due.keySet()) {
                    if (isDue(slot) && passesGate(slot) && busyServices.add(slot.serviceId())) {
                        start(slot).await(); // each step of a backup has a time limit
                    }
                }
                Thread.sleep(TICK);
            }
        } catch (InterruptedException | RejectedExecutionException leadershipEnded) {
            Thread.currentThread().interrupt();
        }
    }
}
