package io.osmia.shell.internal.machines;

import io.osmia.shell.internal.cluster.ClusterCommands;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.node.NodeCommands;

/** The groups {@code node} and {@code cluster}, with the commands of this package. */
public final class MachineCommands {

    public static final Entry NODES = NodeCommands.GROUP.with(Entry.command("add", NodeAdd::new))
            .with(Entry.command("reboot", NodeReboot::new).calling("Machines/Reboot"));

    public static final Entry CLUSTER = ClusterCommands.GROUP.with(Entry.command("upgrade", ClusterUpgrade::new))
            .with(Entry.command("doctor", ClusterDoctor::new).calling("Machines/GetBoot"));

    private MachineCommands() {}
}
