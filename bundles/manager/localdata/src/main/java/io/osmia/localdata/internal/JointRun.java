package io.osmia.localdata.internal;

import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Carries out the operations of one slot, or of all slots of a stack. Each step ends for all before the next begins, and a failure ends all operations. */
record JointRun(VolumeNodes orders, List<OperationRun> runs) {

    static JointRun of(VolumeNodes orders, List<SlotVolumes> begun) {
        return new JointRun(orders, begun.stream().map(slot -> new OperationRun(orders, slot)).toList());
    }

    /** The dumps come first, so that the other volumes have every file to which a dump refers. */
    void backUp(boolean accepted, Runnable duringCommand) {
        guarded(() -> {
            List<BackupRun> backups = runs.stream().map(run -> new BackupRun(orders, run)).toList();
            backups.forEach(BackupRun::prepare);
            backups.forEach(backup -> backup.dump(duringCommand));
            List<OperationRun> stopping = backups.stream().filter(BackupRun::stopsTask).map(BackupRun::run).toList();
            stop(stopping);
            backups.forEach(backup -> backup.save(!stopping.isEmpty()));
            runs.forEach(run -> run.edit(edits -> edits.resume(run.begun())));
            backups.forEach(backup -> backup.complete(accepted));
            runs.forEach(run -> run.edit(edits -> edits.end(run.begun(), "")));
        });
    }

    /** @param backups one for each slot */
    void restore(List<VolumeBackup> backups, BackupRepository repository, boolean overwrite) {
        guarded(() -> {
            for (int i = 0; i < runs.size(); i++) {
                runs.get(i).fetch(backups.get(i), repository, overwrite, runs.subList(0, i));
            }
            stop(runs);
            arrive();
            for (int i = 0; i < runs.size(); i++) {
                boolean suspect = backups.get(i).getSuspect();
                runs.get(i).note(record -> record.setBeganAnew(suspect));
            }
        });
    }

    void move(boolean overwrite) {
        guarded(() -> {
            runs.forEach(run -> run.copyLive(overwrite));
            stop(runs);
            runs.forEach(OperationRun::copyRest);
            arrive();
        });
    }

    private static void stop(List<OperationRun> stopping) {
        stopping.forEach(run -> run.edit(edits -> edits.stop(run.begun())));
        stopping.forEach(OperationRun::awaitStop);
    }

    private void arrive() {
        runs.forEach(OperationRun::requireUnused);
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

    private void guarded(Runnable steps) {
        try {
            steps.run();
        } catch (RuntimeException e) {
            runs.forEach(run -> run.fail(Objects.requireNonNullElse(e.getMessage(), e.toString())));
        }
        runs.forEach(OperationRun::clean);
    }
}
