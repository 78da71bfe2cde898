package io.osmia.shell.internal.stack;

import io.osmia.model.Ownership;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.stack.Stacks;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.ListTasksRequest.Filters;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/**
 * The deployed services that a command names.
 *
 * @param keys their names in the files; empty for the whole stack
 */
record StackPart(NodeConnection session, String stack, List<String> keys) {

    /** For a command whose single argument is a stack, unless there is none of that name and the project has such a service. */
    static StackPart ofStackOrServices(NodeConnection session, ProjectOptions project, List<String> words) {
        if (words.size() == 1 && project.name.isEmpty() && project.files().isEmpty()) {
            String word = words.getFirst();
            if (project.peek(session).filter(files -> files.keys().contains(word)).isEmpty()
                    || !new Stacks(session.client()).services(word).isEmpty()) {
                return new StackPart(session, StackName.checked(word), List.of());
            }
        }
        return new StackPart(session, project.stack(session), words);
    }

    /** At least one. */
    List<Service> services() {
        List<Service> all = StackName.services(session, stack);
        return keys.isEmpty() ? all : keys.stream().distinct().map(key -> find(key, all)).toList();
    }

    private Service find(String key, List<Service> all) {
        String name = Stacks.serviceName(stack, key);
        List<String> known = all.stream().map(service -> name(service).replaceFirst("^" + stack + "_", "")).toList();
        return all.stream().filter(service -> name(service).equals(name)).findFirst()
                .orElseThrow(() -> Failure.refused("stack " + stack + " has no service '" + key + "'"
                        + Nearest.withHint(Nearest.question(key, known), "it has " + String.join(", ", known))));
    }

    static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }

    /** With the tasks of removed services, and for the whole stack with those of {@code stack run}. */
    List<Task> tasks(TaskReader reader) {
        List<String> names = keys.stream().map(key -> Stacks.serviceName(stack, key)).toList();
        return reader.list(Filters.newBuilder().putLabels(Ownership.STACK_LABEL, stack)).stream()
                .filter(task -> keys.isEmpty() || names.contains(task.getServiceAnnotations().getName())).toList();
    }
}
