package io.osmia.shell.internal.volume;

import com.google.protobuf.Timestamp;
import io.osmia.settings.NamedVolumes;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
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
        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "The target node. Default: a node that fits.")
        private String node = "";

        @Option(names = "--overwrite", description = "Overwrite existing files of these volumes on the target node; the old files are kept until 'volume discard'.")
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

    @Command(name = "discard", description = "Delete the stale copies that moves and restores have left behind.")
    static final class Discard extends SlotCommand {

        Discard(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            List<String> left = session.localVolumes().discardVolumes(request("").build()).getFormerNodeIdsList();
            print(left.isEmpty() ? "has no stale copies left"
                    : "still has stale copies on "
                            + String.join(", ", left.stream().map(NodeNames.ask(session)::get).toList())
                            + "; delete the bind mounts there yourself, and run this command again");
        }
    }

    @Command(name = "release", description = "Choose which copy of its volumes a task uses, or let it start without its data.")
    static final class Release extends SlotCommand {

        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "Use the copy on this node.")
        private String node = "";

        Release(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            SlotVolumes slot = session.localVolumes().releaseVolumes(request(node).build());
            print(slot.getNodeId().isEmpty() ? "is released; its previous node keeps the files"
                    : "is released, and continues with the files that are on "
                            + NodeNames.ask(session).get(slot.getNodeId()));
        }
    }

    @Command(name = "return", description = "Move a task back to the node that has its data, or cancel a move, backup or restore.")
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

    @Command(name = "backup", description = "Back up the local volumes of a task or a stack now. Tasks that write to them are paused briefly.")
    static final class Backup extends SlotCommand {

        @Option(names = "--accept", description = "Accept the backup although the data has shrunk or started empty; older backups may then be deleted.")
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
                operations.print(slot, "is backed up as " + backupId(slot.getOperation()));
                session.out().flush();
                method(slot)
                        .ifPresent(text -> session.err().println(VisibleText.line(operations.name(slot) + " " + text)));
                if (!slot.getBackupDoubt().isEmpty()) {
                    session.err().println(VisibleText.line("osmia: the backup is suspect: " + slot.getBackupDoubt()
                            + (accept ? "" : "; if the data is correct, repeat this with --accept")));
                }
            }
        }

        /** The slots that share a volume have one backup. Otherwise its id is that of the operation. */
        private static String backupId(VolumeOperation backup) {
            return backup.getBackupId().isEmpty() ? backup.getId() : backup.getBackupId();
        }

        private static Optional<String> method(SlotVolumes slot) {
            VolumeOperation backup = slot.getOperation();
            if (backup.getUnpaused().isEmpty()) {
                return Optional.of(String.format(Locale.ROOT, "was paused for %.1f s", backup.getPauseMillis() / 1e3))
                        .filter(_ -> backup.getPauseMillis() > 0);
            }
            return Optional.of((!slot.getBackupStoppedFor().isEmpty() || backup.getInconsistentVolumesCount() == 0
                    ? "was stopped during the backup"
                    : "kept running: the backup has a usable dump, but its other files are not consistent and may"
                            + " be damaged")
                    + ", since the task could not be paused: " + backup.getUnpaused());
        }
    }

    @Command(name = "restore", description = "Restore the local volumes of a task or a stack from a backup.")
    static final class Restore extends SlotCommand {
        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "The target node. Default: the task's node, or else one that fits.")
        private String node = "";

        @Option(names = "--overwrite", description = "Overwrite existing files of these volumes on the target node; the old files are kept until 'volume discard'.")
        private boolean overwrite;

        @Option(names = "--from", paramLabel = "BACKUP", description = "ID or ID prefix of the backup. Default: the newest backup of this cluster.")
        private String backup = "";

        @Option(names = "--into", paramLabel = "SERVICE.SLOT", description = "Restore into this other replica, such as one of a staging stack. Volumes are matched by their paths in the containers.")
        private String into = "";

        @Option(names = "--empty", paramLabel = "VOLUME", description = "Instead of restoring a backup, start the task with this volume empty, to load a dump.")
        private String empty = "";

        Restore(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() {
            VolumeOperations operations = new VolumeOperations(session);
            SlotVolumesRequest.Builder request =
                    into.isEmpty() ? slotOrStack(node) : request(into, node).setSourceSlot(parse(super.name).group());
            for (SlotVolumes slot : operations.awaitRun(session.volumeBackups()
                    .restoreVolumes(request.setOverwrite(overwrite).setBackupId(backup)
                            .setEmptyVolume(NamedVolumes.normalized(empty)).build()))) {
                operations.print(slot,
                        (empty.isEmpty() ? "is restored on "
                                : "has an empty " + NamedVolumes.text(List.of(empty)) + " on ")
                                + NodeNames.ask(session).get(slot.getNodeId())
                                + (slot.getReplacedOnNodeIdsCount() == 0 ? ""
                                        : "; the replaced files stay until 'osmia volume discard'"));
                if (slot.getOperation().hasBackupTime()) {
                    Timestamp time = slot.getOperation().getBackupTime();
                    operations.print(slot, "has the data of " + Instant.ofEpochSecond(time.getSeconds()) + ", "
                            + Age.of(time, session.now()));
                }
                if (slot.getAwaitsDump()) {
                    operations.print(slot,
                            "stays stopped: its files were backed up while they changed, and may be damaged");
                    dumpSteps(slot, operations.name(slot)).lines()
                            .forEach(line -> session.out().println(VisibleText.line(line)));
                } else if (slot.getStopped()) {
                    operations.print(slot,
                            "was stopped before; start it with 'osmia service start " + operations.name(slot) + "'");
                }
            }
        }

        private DumpSteps dumpSteps(SlotVolumes slot, String name) {
            String source = into.isEmpty() ? name : super.name;
            ServiceSpec spec = session.client().services().get(slot.getServiceId()).getSpec();
            ServiceSpec saved = session.client().services().list().stream().map(Service::getSpec)
                    .filter(one -> one.getAnnotations().getName().equals(parse(source).group(1))).findFirst()
                    .orElse(spec);
            Task task = Task.newBuilder().setServiceId(slot.getServiceId()).setSlot(slot.getSlot())
                    .setSpec(spec.getTask()).setServiceAnnotations(spec.getAnnotations()).build();
            return new DumpSteps(saved, source, task, name, slot.getOperation().getBackupId());
        }
    }

    private static final Pattern SLOT = Pattern.compile("(.+)\\.([0-9]{1,18})");

    @Parameters(index = "0", paramLabel = "SERVICE.SLOT", description = "A replica, such as db.1. A backup and a restore also take the name of a stack.")
    private String name = "";

    private SlotCommand(NodeConnection session) {
        super(session);
    }

    /** The service's name and the slot's number. */
    static MatchResult parse(String name) {
        Matcher parts = SLOT.matcher(name);
        if (!parts.matches()) {
            throw Failure.usage("'" + name
                    + "' does not name a replica; write SERVICE.NUMBER, such as db.1. 'osmia volume local' lists them");
        }
        return parts;
    }

    final SlotVolumesRequest.Builder request(String node) {
        return request(name, node);
    }

    final SlotVolumesRequest.Builder request(String slot, String node) {
        MatchResult parts = parse(slot);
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
