package io.osmia.localdata.internal;

import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.Ownership;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.DataSlots;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Carries out the operations of one slot, or of all slots of a stack. Each step ends for all before the next begins, and a failure ends all operations. */
record JointRun(VolumeNodes orders, List<OperationRun> runs) {

    static JointRun of(VolumeNodes orders, List<SlotVolumes> begun) {
        return new JointRun(orders, begun.stream().map(slot -> new OperationRun(orders, slot)).toList());
    }

    /** The slots of the stack that write local data. Of a service without tasks, those that it has had. */
    static List<VolumeSlot> slots(StoreAccess caller, String stack) {
        View view = caller.store().view();
        List<VolumeSlot> slots = new ArrayList<>();
        for (Service service : caller.view().find(Table.SERVICES, By.ALL)) {
            if (stack.equals(service.getSpec().getAnnotations().getLabelsMap().get(Ownership.STACK_LABEL))) {
                List<VolumeSlot> wanted = view.find(Table.TASKS, By.service(service.getId())).stream()
                        .filter(TaskFacts::isWanted).map(VolumeSlot::of).distinct().toList();
                slots.addAll(wanted.isEmpty()
                        ? DataSlots.ofService(view, service.getId()).stream().map(VolumeSlot::of).toList()
                        : wanted);
            }
        }
        slots.removeIf(slot -> !slot.use(view).hasHome());
        if (slots.isEmpty()) {
            throw Refusal
                    .precondition("no stack " + stack + " has local volumes; give a stack, or a slot such as db.1, as"
                            + " 'osmia volume local' lists them")
                    .exception();
        }
        slots.sort(Comparator.comparing(slot -> slot.name(view)));
        return slots;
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
