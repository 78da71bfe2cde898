package io.osmia.shell.internal.node;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.Failure;
import io.osmia.wire.RefusalReason;

/** Adds the node's name and advice to a manager's refusals of changes to nodes. */
final class NodeRefusals {

    private NodeRefusals() {}

    /** Runs the action on the node, and adds advice to a known refusal. */
    static void advised(String given, EachOf.Act act) {
        try {
            act.on(given);
        } catch (StatusRuntimeException e) {
            throw Failure.refused(e.getStatus().getDescription() + switch (RefusalReason.of(e).code()) {
                case NO_MEMBER ->
                    ": node " + given + " has not joined the managers yet. Try again later; if it is permanently lost"
                            + ", 'osmia node rm --force " + given + "' removes it";
                case LAST_MANAGER -> ": node " + given + "; promote another one first";
                case NODE_NOT_DOWN -> "; run 'osmia node leave' on its machine, or add --force";
                default -> throw e;
            });
        }
    }
}
