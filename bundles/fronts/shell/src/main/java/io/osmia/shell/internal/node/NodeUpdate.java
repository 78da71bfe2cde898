package io.osmia.shell.internal.node;

import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "update", description = "Change the availability, role or labels of a node.")
final class NodeUpdate extends SessionCommand {

    /** The values of {@code --role}. */
    enum Role {
        WORKER,
        MANAGER
    }

    /** The values of {@code --availability}. The protocol's enum would also offer UNRECOGNIZED. */
    enum Availability {
        ACTIVE,
        PAUSE,
        DRAIN
    }

    @Parameters(paramLabel = "NODE", description = "Name, ID or ID prefix.")
    private String node = "";

    @Option(names = "--availability", paramLabel = "active|pause|drain", description = "Availability: active accepts tasks, pause accepts no new ones, drain moves all away.")
    private @Nullable Availability availability;

    @Option(names = "--role", paramLabel = "worker|manager", description = "Role of the node.")
    private @Nullable Role role;

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    NodeUpdate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        Node changed = NodeChange.apply(session, node, this::mergeInto, "No change for node " + node);
        output.print(session, changed.getId(), changed.getId(), "node " + NodeName.of(changed) + " updated");
    }

    private void mergeInto(NodeSpec.Builder spec) {
        if (availability != null) {
            spec.setAvailability(NodeSpec.Availability.valueOf(availability.name()));
        }
        if (role != null) {
            spec.setDesiredRole(role == Role.MANAGER ? NodeRole.MANAGER : NodeRole.WORKER);
        }
        labels.mergeInto(spec.getAnnotationsBuilder());
    }
}
