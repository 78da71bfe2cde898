package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.StackException;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.Service;
import java.util.List;

/** Checks the name of a stack. */
final class StackName {

    private StackName() {}

    static String checked(String name) {
        try {
            return Stacks.checkedName(name);
        } catch (StackException e) {
            throw Failure.usage(e.problems().getFirst());
        }
    }

    /** The services of a stack, of which there is at least one. */
    static List<Service> services(NodeConnection session, String name) {
        List<Service> services = new Stacks(session.client()).services(checked(name));
        if (services.isEmpty()) {
            throw notFound(session, name);
        }
        return services;
    }

    static Failure notFound(NodeConnection session, String name) {
        return Failure.refused(
                "stack " + name + " not found; " + Nearest.to(name, new Stacks(session.client()).list().keySet())
                        .map(near -> "did you mean '" + near + "'?").orElse("see 'osmia stack ls'"));
    }
}
