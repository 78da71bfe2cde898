package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia network}. */
public final class NetworkCommands {

    public static final Entry GROUP = Entry.group(
            "network",
            "Manage networks.",
            List.of(
                    Entry.command("create", NetworkCreate::new).calling("Control/CreateNetwork"),
                    Entry.command("ls", NetworkLs::new).calling("Control/ListNetworks"),
                    Entry.command("inspect", NetworkInspect::new).calling("Control/GetNetwork"),
                    Entry.command("connect", NetworkConnect::new).calling("Control/UpdateService"),
                    Entry.command("disconnect", NetworkDisconnect::new).calling("Control/UpdateService"),
                    Entry.command("rm", NetworkRm::new).calling("Control/RemoveNetwork")));

    private NetworkCommands() {}
}
