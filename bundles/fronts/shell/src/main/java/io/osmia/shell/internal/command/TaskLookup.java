package io.osmia.shell.internal.command;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the task that a word of the user names (rule 10.1.4). */
public final class TaskLookup {

    private static final int NAMES_IN_MESSAGE = 3;

    private static final Pattern SLOT = Pattern.compile("([^.]+)\\.([1-9]\\d{0,17})");

    private TaskLookup() {}

    /** The name of a service stands for its only task, even if the id of another task begins with that name. */
    public static Task get(NodeConnection session, String given) {
        Optional<Service> service =
                given.isEmpty() || given.contains(".") ? Optional.empty() : session.client().services().named(given);
        return service.map(found -> onlyTask(session, found)).orElseGet(() -> session.client().tasks().get(given));
    }

    /** As {@link #get}, but a slot with two tasks stands for the one that does not run yet. */
    public static Task waitingFirst(NodeConnection session, String given) {
        Matcher slot = SLOT.matcher(given);
        if (!slot.matches()
                || !(session.client().services().named(slot.group(1)).orElse(null) instanceof Service service)) {
            return get(session, given);
        }
        return tasksOf(session, service).stream()
                .filter(task -> task.getSlot() == Long.parseLong(slot.group(2)) && TaskFacts.isWanted(task))
                .min(Comparator.comparing(TaskFacts::isRunning).thenComparing(TaskFacts.BY_SLOT))
                .orElseGet(() -> get(session, given));
    }

    private static List<Task> tasksOf(NodeConnection session, Service service) {
        return session.control().listTasks(ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId())).build())
                .getTasksList();
    }

    private static Task onlyTask(NodeConnection session, Service service) {
        List<Task> all = tasksOf(session, service);
        boolean ended = all.stream().noneMatch(TaskFacts::isWanted);
        List<Task> tasks =
                all.stream().filter(task -> ended || TaskFacts.isWanted(task)).sorted(TaskFacts.BY_SLOT).toList();
        String name = service.getSpec().getAnnotations().getName();
        if (tasks.isEmpty()) {
            throw Failure.refused("service " + name + " has no task; see 'osmia service ls'");
        }
        Slots slots = new Slots(session);
        NodeNames nodes = NodeNames.ask(session);
        List<String> names =
                tasks.stream().map(task -> slots.name(task, nodes.get(task.getNodeId()))).distinct().toList();
        if (names.size() > 1) {
            throw Failure.refused("service " + name + " has " + names.size() + " tasks; name one of them: "
                    + names.stream().limit(NAMES_IN_MESSAGE).collect(Collectors.joining(", "))
                    + (names.size() > NAMES_IN_MESSAGE ? ", ..." : ""));
        }
        // During an update, the slot also has the successor of the running task.
        return tasks.stream().filter(task -> ConditionRules.reported(task).isWorking()).findFirst()
                .orElse(tasks.getFirst());
    }
}
