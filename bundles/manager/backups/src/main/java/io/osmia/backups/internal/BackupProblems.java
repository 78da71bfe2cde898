package io.osmia.backups.internal;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.osmia.ManagerBackups;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Reports the failed and stale backups of all managers, on the leader. */
@Component(service = {}, immediate = true)
public final class BackupProblems {

    /** Problem: a manager cannot back up the cluster. */
    private static final String BACKUP_FAILED = "backup-failed";
    /** Problem: a manager's backup is an hour overdue. */
    private static final String BACKUP_STALE = "backup-stale";
    /** Problem: a verification has found a manager's newest backup of the cluster, or its copy, damaged. */
    private static final String BACKUP_DAMAGED = "backup-damaged";
    /** Problem: the copy of the newest backup has failed. */
    private static final String BACKUP_NOT_COPIED = "backup-not-copied";

    /** Other managers are asked only in every so many rounds, since that needs new connections. */
    private static final int ROUNDS = 12;

    private final BackupService backups;
    private final Store store;
    private final ProblemReports reports;
    private final Ticker ticker;

    // only the thread uses the following
    private List<ManagerBackups> others = List.of();
    private long round;

    @Activate
    public BackupProblems(@Reference BackupService backups, @Reference Store store, @Reference ProblemReports reports) {
        this.backups = backups;
        this.store = store;
        this.reports = reports;
        this.ticker = new Ticker("backup-problems", BackupService.PERIOD, this::report);
    }

    private void report() {
        if (round++ % ROUNDS == 0) {
            others = backups.othersStatus();
        }
        // Asked before the status: until the first attempt, the former leader's problem stands.
        boolean copyKnown = !backups.awaitsFirstCopy();
        ManagerBackups own = backups.ownStatus();
        reports.report("backups", Stream.concat(Stream.of(own), others.stream()).flatMap(this::problem).toList());
        if (copyKnown) {
            reports.report("backup-copies", own.getCopyError().isEmpty() ? List.of()
                    : List.of(advised(
                            Problem.warning(BACKUP_NOT_COPIED, "cluster", "", "backups",
                                    "the newest backup was not copied off the managers: " + own.getCopyError()))));
        }
    }

    private Stream<Problem> problem(ManagerBackups manager) {
        String id = manager.getNodeId();
        String name = store.view().get(Table.NODES, id) instanceof Node node ? node.getDescription().getHostname() : id;
        String error = manager.getWriteError();
        if (manager.getStale()) {
            return Stream.of(advised(Problem.critical(BACKUP_STALE, "node", id, name,
                    "this manager's backup of the cluster is more than an hour overdue"
                            + (error.isEmpty() ? "" : ": " + error))));
        }
        if (error.isEmpty() && !manager.getDamage().isEmpty()) {
            return Stream.of(Problem
                    .warning(BACKUP_DAMAGED, "node", id, name,
                            "this manager's newest backup of the cluster is damaged: " + manager.getDamage())
                    .next("Check that disk, and write a new backup.", "osmia cluster backup now"));
        }
        return error.isEmpty() ? Stream.empty()
                : Stream.of(advised(
                        Problem.warning(BACKUP_FAILED, "node", id, name,
                                "this manager cannot back up the cluster: " + error)));
    }

    private static Problem advised(Problem problem) {
        return problem.next("Fix the cause, then try again.", "osmia cluster backup now");
    }

    @Deactivate
    void stop() {
        ticker.close();
    }
}
