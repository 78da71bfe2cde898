package io.osmia.monitoring.internal;

import io.osmia.model.TaskFacts;
import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of slots of a service whose tasks keep ending.
 *
 * @param fast twice within minutes, so that they do no work
 * @param slow three times within hours
 * @param latest the last ended task of these slots
 */
record CrashLoops(int fast, int slow, @Nullable Task latest) {

    static final CrashLoops NONE = new CrashLoops(0, 0, null);

    /** How many ends of a slot these rules need. */
    static final int ENDS = 3;

    private static final Recurrence FAST = new Recurrence(2, Duration.ofMinutes(5), Duration.ofSeconds(30));
    private static final Recurrence SLOW = new Recurrence(ENDS, Duration.ofHours(2), Duration.ZERO);

    /** The ends of tasks that the service does not intend. */
    static Stream<Task> failures(Service service, TaskIndex.OfService tasks) {
        boolean exitsOnPurpose = Census.isRepeatedWorker(service.getSpec());
        return tasks.knownFailures().filter(task -> TaskIndex.hasFailed(task) || !exitsOnPurpose);
    }

    /** Scaling changes the version of the spec, and ends no loop. */
    static CrashLoops of(Service service, TaskIndex.OfService tasks, Instant now) {
        Instant oldest = now.minus(SLOW.window().multipliedBy(3));
        Collection<List<Task>> slots = failures(service, tasks)
                .filter(task -> TaskFacts.reported(task).isAfter(oldest) && task.getDesiredState() != TaskState.REMOVE)
                .filter(task -> task.getSpecVersion().equals(service.getSpecVersion())
                        || task.getSpec().equals(service.getSpec().getTask()))
                .collect(Collectors.groupingBy(task -> TaskIndex.slot(service, task))).values();
        // Workers that end with 0 after some minutes do so on purpose.
        boolean server = Census.isServer(service.getSpec());
        int fast = 0;
        int slow = 0;
        List<Task> ends = new ArrayList<>();
        for (List<Task> slot : slots) {
            // Machines that reboot in turn may all end the same slot, so only the ends with one of them count.
            String node = Collections.max(slot, TaskIndex.BY_END).getNodeId();
            if (FAST.lasts(slot.stream().filter(task -> !Interruptions.is(task.getStatus())).map(TaskFacts::reported),
                    now)) {
                fast++;
                ends.addAll(slot);
            } else if (SLOW.lasts(slot.stream().filter(task -> server || TaskIndex.hasFailed(task))
                    .filter(task -> !Interruptions.is(task.getStatus()) || task.getNodeId().equals(node))
                    .map(TaskFacts::reported), now)) {
                slow++;
                ends.addAll(slot);
            }
        }
        return new CrashLoops(fast, slow, ends.stream().max(TaskIndex.BY_END).orElse(null));
    }
}
