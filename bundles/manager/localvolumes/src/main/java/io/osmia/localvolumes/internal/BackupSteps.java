package io.osmia.localvolumes.internal;

import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries out the backups of one run in their order (rule 4.9.22). In an unattended run, the failure of one does not end the others. */
final class BackupSteps {

    /** A first pause can fail for a temporary reason, such as a task that restarts. */
    private static final int ATTEMPTS = 2;

    private final JointRun joint;
    private final StoreAccess access;
    private final boolean unattended;
    /** The backups that have not failed, and were not put off. */
    private final List<BackupRun> open = new ArrayList<>();

    BackupSteps(JointRun joint) {
        this.joint = joint;
        this.access = joint.orders().access();
        this.unattended = joint.runs().getFirst().begun().getOperation().getUnattended();
    }

    /** The dumps come first, so that the other volumes have every file to which a dump refers. */
    void carryOut(boolean accepted, Runnable duringCommand) {
        joint.guarded(() -> {
            List<List<BackupRun>> turns =
                    BackupGroup.turns(access.view(), joint.runs().stream().map(OperationRun::begun).toList()).stream()
                            .map(turn -> turn.stream().map(group -> new BackupRun(joint.orders(), group, joint.runs()))
                                    .toList())
                            .toList();
            List<BackupRun> all = turns.stream().flatMap(List::stream).toList();
            open.addAll(all);
            each(all, BackupRun::prepare);
            each(all, backup -> backup.dump(duringCommand));
            for (List<BackupRun> turn : turns) {
                capture(turn);
                each(turn, BackupRun::saveStopped);
                each(turn, BackupRun::saveRunning);
            }
            each(all, backup -> backup.runs().forEach(OperationRun::check));
            each(all, backup -> backup.complete(accepted));
        });
        open.forEach(BackupRun::deleteCopy);
    }

    /** Afterwards each backup has a copy of one moment, or stopped writers, or only its dump. */
    private void capture(List<BackupRun> turn) {
        for (int attempt = 1;; attempt++) {
            each(pausable(turn), this::awaitGate);
            each(pausable(turn), BackupRun::copyLive);
            each(turn.stream().filter(BackupRun::needsStop).toList(), backup -> atGate(backup, backup::requestStop));
            each(turn, BackupRun::awaitStop);
            if (pausable(turn).isEmpty()) {
                return;
            }
            if (passGate(pausable(turn))) {
                Map<BackupRun, String> failures = pause(pausable(turn));
                if (failures.isEmpty()) {
                    return;
                }
                if (attempt >= ATTEMPTS) {
                    each(List.copyOf(failures.keySet()),
                            backup -> backup.giveUpPause(failures.getOrDefault(backup, "")));
                }
            }
        }
    }

    private List<BackupRun> pausable(List<BackupRun> turn) {
        return turn.stream().filter(backup -> open.contains(backup) && backup.canPause()).toList();
    }

    private void awaitGate(BackupRun backup) {
        if (backup.group().withoutDump(access.view()).isEmpty()) {
            backup.group().veto(access.view()).ifPresent(backup::giveUpPause);
        } else {
            atGate(backup, () -> backup.group().veto(access.view()));
        }
    }

    /** A command waits for the gate. An unattended backup is put off. */
    private void atGate(BackupRun backup, Supplier<Optional<String>> attempt) {
        if (!unattended) {
            joint.awaitGate(attempt);
        } else if (attempt.get().isPresent()) {
            access.write(backup.group()::putOff);
            open.remove(backup);
            backup.deleteCopy();
        }
    }

    private boolean passGate(List<BackupRun> backups) {
        each(backups, backup -> backup.runs().forEach(OperationRun::check));
        return open.containsAll(backups)
                && access.write(tx -> BackupGroup.pause(tx, backups.stream().map(BackupRun::group).toList()));
    }

    private Map<BackupRun, String> pause(List<BackupRun> backups) {
        Map<BackupRun, String> failures = new WritersPause(joint.orders(), backups).carryOut();
        each(backups, backup -> access.write(backup.group()::unpause));
        return failures;
    }

    private void each(List<BackupRun> backups, Consumer<BackupRun> step) {
        for (BackupRun backup : backups) {
            try {
                if (open.contains(backup)) {
                    step.accept(backup);
                }
            } catch (RefusedException e) {
                if (!unattended) {
                    throw e;
                }
                open.remove(backup);
                backup.runs().forEach(run -> run.fail(String.valueOf(e.getMessage())));
                backup.deleteCopy();
            }
        }
    }
}
