package io.osmia.agent.internal.task;

import io.osmia.api.executor.HostAccess;
import io.osmia.api.executor.Privileges;
import io.osmia.api.executor.Workload;
import io.osmia.settings.HostAccessLabels;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the host access of a task against its executor, and translates it (rule 4.2.5). */
final class HostAccessMapping {

    private HostAccessMapping() {}

    /**
     * Why the executor refuses the task's host access. The scheduler has checked it too, but the node's settings may
     * have changed since.
     */
    static Optional<String> refusal(Task task, Set<String> honours) {
        try {
            return HostAccessLabels.of(task.getSpec())
                    .refusal(HostAccessLabels.permissions(honours), task.getAssignedGenericResourcesList());
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The workload with the access that the labels of the task ask for. */
    static Workload addTo(Workload workload, Task task) {
        if (!HostAccessLabels.isUsed(task.getSpec())) {
            return workload;
        }
        Privileges old = workload.privileges();
        return workload.toBuilder()
                .privileges(new Privileges(old.credentialSpec(), old.seLinux(), old.seccomp(), old.appArmor(),
                        old.noNewPrivileges(), access(task)))
                .build();
    }

    private static HostAccess access(Task task) {
        HostAccessLabels labels;
        try {
            labels = HostAccessLabels.of(task.getSpec());
        } catch (IllegalArgumentException e) {
            return HostAccess.NONE; // a task that an older version started, for which the labels meant nothing
        }
        List<String> names = labels.devices(task.getAssignedGenericResourcesList());
        return new HostAccess(
                names.stream().filter(name -> name.startsWith("/")).map(HostAccessMapping::device).toList(),
                names.stream().filter(HostAccessLabels::isCdiName).toList(),
                names.stream().filter(name -> !name.startsWith("/") && !HostAccessLabels.isCdiName(name)).toList(),
                labels.privileged(), labels.shmBytes(), labels.hostPid(), labels.hostIpc());
    }

    private static HostAccess.Device device(String entry) {
        List<String> parts = List.of(entry.split(":", -1));
        String target = parts.size() > 1 && parts.get(1).startsWith("/") ? parts.get(1) : parts.getFirst();
        return new HostAccess.Device(parts.getFirst(), target,
                parts.getLast().startsWith("/") ? "rwm" : parts.getLast());
    }
}
