package io.osmia.shell.internal.volume;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia volume}. */
public final class VolumeCommands {

    public static final Entry GROUP = Entry.group(
            "volume",
            "Create and look at the volumes that services share.",
            List.of(
                    Entry.command("create", VolumeCreate::new).calling("Control/CreateVolume"),
                    Entry.command("ls", VolumeLs::new).calling("Control/ListVolumes"),
                    Entry.command("inspect", VolumeInspect::new).calling("Control/GetVolume"),
                    Entry.command("update", VolumeUpdate::new).calling("Control/UpdateVolume"),
                    Entry.command("rm", VolumeRm::new, "remove").calling("Control/RemoveVolume")));

    private VolumeCommands() {}
}
