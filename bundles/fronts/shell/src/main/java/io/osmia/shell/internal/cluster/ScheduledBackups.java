package io.osmia.shell.internal.cluster;

import io.grpc.StatusRuntimeException;
import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.ClusterBackupsRequest;
import io.osmia.wire.osmia.ClusterBackupsResponse;
import io.osmia.wire.osmia.ManagerBackups;
import io.osmia.wire.osmia.StoredBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the backups that the managers keep. */
record ScheduledBackups(NodeConnection session) {

    private static final ClusterBackupsRequest ALL = ClusterBackupsRequest.getDefaultInstance();

    void list(OutputOptions output) {
        print(session.clusterBackups().listBackups(ALL), output, "")
                .forEach(failure -> Words.print(session.err(), "osmia: ", VisibleText.line(failure)));
    }

    void write(OutputOptions output) {
        requireNone(print(session.clusterBackups().writeBackups(ALL), output, ""));
    }

    void verify(OutputOptions output) {
        ClusterBackupsResponse verified = session.clusterBackups().verifyBackups(ALL);
        requireNone(print(verified, output, "whole"));
        if (verified.getManagersList().stream().flatMap(manager -> manager.getBackupsList().stream())
                .allMatch(StoredBackup::getUnchecked)) {
            throw Failure.refused("the managers have no backup that they can read; run 'osmia cluster backup now'");
        }
    }

    private static void requireNone(List<String> failures) {
        if (!failures.isEmpty()) {
            throw Failure.refused(String.join("; ", failures));
        }
    }

    /**
     * Returns the failures.
     *
     * @param whole the result of a backup without a fault; empty for no such column
     */
    private List<String> print(ClusterBackupsResponse response, OutputOptions output, String whole) {
        NodeNames nodes = NodeNames.ask(session);
        TextTable table = new TextTable("Manager", "Written", "Size", "File");
        List<String> results = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (ManagerBackups manager : response.getManagersList()) {
            String name = nodes.get(manager.getNodeId());
            Stream.of(manager.getUnreachable(), manager.getWriteError(), manager.getCopyError())
                    .filter(error -> !error.isEmpty())
                    .forEach(error -> failures.add("manager " + name + ": " + error));
            for (StoredBackup backup : manager.getBackupsList()) {
                table.row(name, Age.of(backup.getTime(), session.now()), Amount.size(backup.getBytes()),
                        backup.getPath());
                if (backup.getError().isEmpty()) {
                    results.add(backup.getUnchecked() ? "needs another key" : whole);
                } else {
                    results.add("damaged");
                    failures.add("manager " + name + ": " + backup.getPath() + ": " + backup.getError());
                }
            }
        }
        if (!output.printedJson(session.out(), response.getManagersList())) {
            (whole.isEmpty() ? table : table.with("Result", results)).print(session.out());
        }
        return failures;
    }

    /** The line of {@code osmia status}; empty if the manager runs SwarmKit, or the caller may not know. */
    Optional<String> summary() {
        ManagerBackups own;
        try {
            own = session.clusterBackups().listBackups(ClusterBackupsRequest.newBuilder().setLocal(true).build())
                    .getManagers(0);
        } catch (StatusRuntimeException e) {
            return RefusalCode.BUNDLE_MISSING.is(e)
                    ? Optional.of("none; this manager runs without the optional bundle 'backups'")
                    : Optional.empty();
        }
        String last = own.getBackupsCount() == 0 ? "none yet"
                : "last " + Age.of(own.getBackupsList().getLast().getTime(), session.now());
        return Optional.of(last + (own.hasDue() ? "" : ", none scheduled")
                + (own.getCopies() ? "" : "; no copy is stored outside of the managers"));
    }
}
