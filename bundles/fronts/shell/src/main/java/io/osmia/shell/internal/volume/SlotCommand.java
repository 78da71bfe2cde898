package io.osmia.shell.internal.volume;

import com.google.protobuf.Timestamp;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command for the local volumes of one slot. */
abstract class SlotCommand extends SessionCommand {

    @Command(name = "move", description = "Move a task to another node or engine with its local volumes.")
    static final class Move extends SlotCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "The target. Default: a node that fits.")
        private String node = "";

        @Option(names = "--overwrite", description = "Replace the files that these volumes have on that node; they stay until 'volume discard'.")
        private boolean overwrite;

        @Mixin
        private final GateOverride override = new GateOverride();

        Move(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            new VolumeOperations(session)
                    .move(request(node).setOverwrite(overwrite).setAllowUnavailable(override.isAsked()).build());
        }
    }

    @Command(name = "discard", description = "Delete the copies that moves and restores have left.")
    static final class Discard extends SlotCommand {

        Discard(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            List<String> left = session.localVolumes().discardVolumes(request("").build()).getFormerNodeIdsList();
            print(left.isEmpty() ? "has no stale copies any more"
                    : "still has stale copies on "
                            + String.join(", ", left.stream().map(NodeNames.ask(session)::get).toList())
                            + "; delete the bind mounts there yourself, and repeat this");
        }
    }

    @Command(name = "release", description = "Choose the copy on which a task goes on, or let it start without its data.")
    static final class Release extends SlotCommand {

        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "Start on the files that this node has.")
        private String node = "";

        Release(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            SlotVolumes slot = session.localVolumes().releaseVolumes(request(node).build());
            print(slot.getNodeId().isEmpty() ? "is released; its former node keeps the files"
                    : "is released, and goes on with whatever files it finds on "
                            + NodeNames.ask(session).get(slot.getNodeId()));
        }
    }

    @Command(name = "return", description = "Bring a task back to its data, or cancel a move, backup or restore.")
    static final class Return extends SlotCommand {

        Return(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            SlotVolumes slot = session.localVolumes().returnToVolumes(request("").build());
            print("returns to its data on " + NodeNames.ask(session).get(slot.getNodeId()));
        }
    }

    @Command(name = "backup", description = "Save the local volumes of a task or a stack now; without a backup command a task stops meanwhile.")
    static final class Backup extends SlotCommand {

        @Option(names = "--accept", description = "The data are right, although they have shrunk or begun anew; older backups may go.")
        private boolean accept;

        @Mixin
        private final GateOverride override = new GateOverride();

        Backup(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            VolumeOperations operations = new VolumeOperations(session);
            for (SlotVolumes slot : operations
                    .awaitRun(session.localVolumes().backUpVolumes(
                            slotOrStack("").setAccept(accept).setAllowUnavailable(override.isAsked()).build()))) {
                operations.print(slot, "is saved as backup " + slot.getOperation().getId());
                if (!slot.getBackupDoubt().isEmpty()) {
                    session.err().println(VisibleText.line("osmia: the backup is suspect: " + slot.getBackupDoubt()
                            + (accept ? "" : "; if the data are right, repeat this with --accept")));
                }
            }
        }
    }

    @Command(name = "restore", description = "Start a task or a stack on the files of a backup.")
    static final class Restore extends SlotCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "The target. Default: the task's node, or else one that fits.")
        private String node = "";

        @Option(names = "--overwrite", description = "Replace the files that these volumes have on that node; they stay until 'volume discard'.")
        private boolean overwrite;

        @Option(names = "--from", paramLabel = "BACKUP", description = "Id of the backup, or its start. Default: the newest of this cluster.")
        private String backup = "";

        Restore(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            VolumeOperations operations = new VolumeOperations(session);
            for (SlotVolumes slot : operations.awaitRun(session.volumeBackups()
                    .restoreVolumes(slotOrStack(node).setOverwrite(overwrite).setBackupId(backup).build()))) {
                operations.print(slot, "is restored on " + NodeNames.ask(session).get(slot.getNodeId())
                        + (slot.getReplacedOnNodeIdsCount() == 0 ? ""
                                : "; the replaced files stay until 'osmia volume discard'"));
                if (slot.getOperation().hasBackupTime()) {
                    Timestamp time = slot.getOperation().getBackupTime();
                    operations.print(slot, "has the data of " + Instant.ofEpochSecond(time.getSeconds()) + ", "
                            + Age.of(time, session.now()));
                }
            }
        }
    }

    private static final Pattern SLOT = Pattern.compile("(.+)\\.([0-9]{1,18})");

    @Parameters(index = "0", paramLabel = "SERVICE.SLOT", description = "Such as db.1. A backup and a restore also take the name of a stack.")
    private String name = "";

    private SlotCommand(NodeConnection session) {
        super(session);
    }

    final SlotVolumesRequest.Builder request(String node) {
        Matcher parts = SLOT.matcher(name);
        if (!parts.matches()) {
            throw Failure.usage("'" + name
                    + "' does not name a replica; write SERVICE.NUMBER, such as db.1. 'osmia volume local' lists them");
        }
        return SlotVolumesRequest.newBuilder().setServiceId(session.client().services().get(parts.group(1)).getId())
                .setSlot(Long.parseLong(parts.group(2)))
                .setNodeId(nodeId(node));
    }

    /** The name of a stack has no dot. */
    final SlotVolumesRequest.Builder slotOrStack(String node) {
        if (name.isEmpty() || name.contains(".")) {
            return request(node);
        }
        return SlotVolumesRequest.newBuilder().setStack(name).setNodeId(nodeId(node));
    }

    private String nodeId(String node) {
        return node.isEmpty() ? "" : session.client().nodes().get(node).getId();
    }

    final void print(String predicate) {
        session.out().println(VisibleText.line(name + " " + predicate));
    }
}
