package io.osmia.shell.internal.volume;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia volume}. */
public final class VolumeCommands {

    public static final Entry GROUP = Entry.group(
            "volume",
            "Manage volumes of the cluster, and the local volumes of tasks.",
            List.of(
                    Entry.command("create", VolumeCreate::new).calling("Control/CreateVolume"),
                    Entry.command("ls", VolumeLs::new).calling("Control/ListVolumes"),
                    Entry.command("inspect", VolumeInspect::new).calling("Control/GetVolume"),
                    Entry.command("update", VolumeUpdate::new).calling("Control/UpdateVolume"),
                    Entry.command("rm", VolumeRm::new).calling("Control/RemoveVolume"),
                    Entry.command("local", VolumeLocal::new).calling("LocalVolumes/ListSlotVolumes"),
                    Entry.command("move", SlotCommand.Move::new).calling("LocalVolumes/MoveVolumes"),
                    Entry.command("discard", SlotCommand.Discard::new).calling("LocalVolumes/DiscardVolumes"),
                    Entry.command("release", SlotCommand.Release::new).calling("LocalVolumes/ReleaseVolumes"),
                    Entry.command("return", SlotCommand.Return::new).calling("LocalVolumes/ReturnToVolumes"),
                    Entry.command("backup", SlotCommand.Backup::new).calling("LocalVolumes/BackUpVolumes"),
                    Entry.command("backups", VolumeBackups::new).calling("LocalVolumes/ListVolumeBackups"),
                    Entry.command("files", BackupFileCommand.ListFiles::new).calling("BackupFiles/ListBackupFiles"),
                    Entry.command("cat", BackupFileCommand.Cat::new).calling("BackupFiles/ReadBackupFile"),
                    Entry.command("restore", SlotCommand.Restore::new).calling("LocalVolumes/RestoreVolumes")));

    private VolumeCommands() {}
}
