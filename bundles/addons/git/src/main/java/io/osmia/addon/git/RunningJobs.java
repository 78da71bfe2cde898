package io.osmia.addon.git;

import io.osmia.client.ConvergenceWatch;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;

/** Decides whether a commit waits for a job that it changes. The update of a job stops its task, which may be a migration. */
final class RunningJobs {
    /** After this time the job probably hangs, and the commit may be its fix. */
    private static final Duration LONGEST = Duration.ofHours(3);

    private RunningJobs() {}

    /** A job whose attempts fail holds nothing back between them. */
    private static boolean holdsBack(ServiceConvergence job, Instant now) {
        return job.getJob() && Times.of(job.getSince()).plus(LONGEST).isAfter(now) && job.getWaitingList().stream()
                .anyMatch(task -> task.getState() == TaskState.STARTING || task.getState() == TaskState.RUNNING);
    }

    static boolean holdsBack(OsmiaClient client, Service service, Instant now) {
        if (!service.hasJobStatus()) {
            return false;
        }
        try (ConvergenceWatch watch = client.watchConvergence(service.getId())) {
            return holdsBack(watch.state(), now);
        }
    }
}
