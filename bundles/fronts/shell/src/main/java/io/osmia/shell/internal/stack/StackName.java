package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.stack.Stacks;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.Service;
import java.util.List;

/** Checks the name of a stack. */
final class StackName {

    private StackName() {}

    /** As a filter, an empty name would match the objects of all stacks. */
    static String checked(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]*")) {
            throw Failure.usage("'" + name + "' is not a name for a stack; use letters, digits, - and _");
        }
        return name;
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
