package io.osmia.shell.internal.volume;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListVolumeBackupsRequest;
import io.osmia.wire.osmia.VolumeBackup;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "backups", description = "List the backups of local volumes, the oldest first.")
final class VolumeBackups extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", arity = "0..1", description = "Name of a stack, a service or a replica, even a removed one.")
    private String name = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    VolumeBackups(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<VolumeBackup> backups =
                session.volumeBackups().listVolumeBackups(ListVolumeBackupsRequest.getDefaultInstance())
                        .getBackupsList().stream()
                        .filter(backup -> name.isEmpty() || slots(backup)
                                .anyMatch(slot -> (slot + ".").startsWith(name + ".") || slot.startsWith(name + "_")))
                        .toList();
        if (!output.printedJson(session.out(), backups)) {
            TextTable table = new TextTable("ID", "Slot", "Time", "Volumes", "Size", "Origin", "State");
            backups.forEach(backup -> table.row(backup.getId(), slots(backup).collect(Collectors.joining(",")),
                    Instant.ofEpochSecond(backup.getTime().getSeconds()).toString(),
                    String.join(",", new TreeSet<>(backup.getSnapshotsMap().keySet())),
                    backup.getBytesCount() == 0 ? ""
                            : Amount.size(backup.getBytesMap().values().stream().mapToLong(Long::longValue).sum()),
                    backup.getOrigin(),
                    ((backup.getForeign() ? "foreign " : "")
                            + (backup.getConsistentMap().containsValue(false) ? "inconsistent " : "")
                            + (backup.getSuspect() ? "suspect" : "")).strip()));
            table.print(session.out());
        }
    }

    private static Stream<String> slots(VolumeBackup backup) {
        return Stream.concat(Stream.of(backup.getSlot()), backup.getSlotsList().stream()).distinct();
    }
}
