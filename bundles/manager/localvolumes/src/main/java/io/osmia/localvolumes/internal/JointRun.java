package io.osmia.localvolumes.internal;

import io.osmia.control.Refusal;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Carries out the operations of one slot, or of all slots of a stack. Each step ends for all before the next begins, and a failure ends all operations. */
record JointRun(VolumeNodes orders, GateWaits waits, List<OperationRun> runs) {

    private static final Duration GATE_POLL = Duration.ofMillis(500);
    /** The longest wait at the gate. It is limited because the slots get no scheduled backup meanwhile. */
    private static final Duration GATE_TIMEOUT = Duration.ofHours(3);

    static JointRun of(VolumeNodes orders, GateWaits waits, List<SlotVolumes> begun) {
        return new JointRun(orders, waits, begun.stream().map(slot -> new OperationRun(orders, slot)).toList());
    }

    /** @param backups one for each slot */
    void restore(List<VolumeBackup> backups, BackupRepository repository, boolean overwrite) {
        guarded(() -> {
            for (int i = 0; i < runs.size(); i++) {
                runs.get(i).fetch(backups.get(i), repository, overwrite, runs.subList(0, i));
            }
            replace();
            for (int i = 0; i < runs.size(); i++) {
                boolean suspect = backups.get(i).getSuspect();
                runs.get(i).note(record -> record.setBeganAnew(suspect));
            }
        });
    }

    /** Starts the only slot with an empty volume. Its other volumes keep their files. */
    void empty(String volume, boolean overwrite) {
        guarded(() -> {
            runs.getFirst().empty(volume, overwrite);
            replace();
        });
    }

    private void replace() {
        stop();
        runs.forEach(OperationRun::requireUnused);
        arrive();
    }

    /** Waits at the gate, and then for the end of the tasks. */
    void stop() {
        awaitGate(() -> orders.access().write(tx -> SlotEdits.stop(tx, begun(runs))));
        runs.forEach(OperationRun::awaitStop);
    }

    /** Repeats the attempt until it returns no veto. */
    void awaitGate(Supplier<Optional<String>> attempt) {
        long pollsLeft = GATE_TIMEOUT.dividedBy(GATE_POLL);
        try {
            while (attempt.get().orElse(null) instanceof String veto) {
                if (pollsLeft-- == 0) {
                    throw Refusal.precondition("it has waited for " + GATE_TIMEOUT.toHours() + " hours: " + veto)
                            .exception();
                }
                runs.forEach(run -> waits.note(VolumeSlot.of(run.begun()), veto));
                LockSupport.parkNanos(GATE_POLL.toNanos());
                runs.forEach(OperationRun::check);
            }
        } finally {
            runs.forEach(run -> waits.end(VolumeSlot.of(run.begun())));
        }
    }

    private static List<SlotVolumes> begun(List<OperationRun> some) {
        return some.stream().map(OperationRun::begun).toList();
    }

    void arrive() {
        orders.access().write(tx -> {
            Map<SlotVolumes, Set<String>> incoming = new LinkedHashMap<>();
            runs.forEach(run -> incoming.put(run.begun(), run.incomingNames()));
            SlotEdits.beforeReplacing(tx, incoming);
            return true;
        });
        runs.forEach(OperationRun::commit);
        orders.access().write(tx -> {
            runs.forEach(run -> new SlotEdits(tx, VolumeSlot.of(run.begun())).requireStopped(run.begun()));
            runs.forEach(run -> run.arrive(tx));
            return true;
        });
    }

    void guarded(Runnable steps) {
        try {
            steps.run();
        } catch (RuntimeException e) {
            runs.forEach(run -> run.fail(Objects.requireNonNullElse(e.getMessage(), e.toString())));
        }
        if (!Thread.currentThread().isInterrupted()) { // the next leader may continue with the incoming files
            runs.forEach(OperationRun::clean);
        }
    }
}
