package io.osmia.orchestrator;

import com.google.protobuf.Timestamp;
import io.osmia.settings.Schedule;
import io.osmia.wire.swarmkit.JobStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Version;

/** The runs of a job. It runs when it is created, and once more after each update (rules 1.4.17, 1.4.18), unless it has a schedule (rule 3.3.7). */
public final class JobIteration {

    private JobIteration() {}

    /** Whether the service is a replicated or a global job. */
    public static boolean isJob(ServiceSpec spec) {
        return spec.hasReplicatedJob() || spec.hasGlobalJob();
    }

    /** Gives a new job its first iteration; returns other services unchanged. */
    public static Service first(Service created, Timestamp now) {
        if (Schedule.isPeriodic(created.getSpec())) {
            JobStatus.Builder noRun = JobStatus.newBuilder().setJobIteration(Version.getDefaultInstance());
            return created.toBuilder().setJobStatus(noRun).build();
        }
        return isJob(created.getSpec()) ? with(created, 0, now) : created;
    }

    /** Gives an updated job its next iteration and no update status (rule 3.3.6); returns other services unchanged. */
    public static Service next(Service changed, Timestamp now) {
        if (Schedule.isPeriodic(changed.getSpec())) {
            return changed.toBuilder().clearUpdateStatus().build();
        }
        return isJob(changed.getSpec()) ? again(changed, now) : changed;
    }

    /** A job with its next iteration. */
    public static Service again(Service job, Timestamp now) {
        return with(job, job.getJobStatus().getJobIteration().getIndex() + 1, now);
    }

    private static Service with(Service service, long iteration, Timestamp now) {
        JobStatus.Builder status = JobStatus.newBuilder().setLastExecution(now);
        status.getJobIterationBuilder().setIndex(iteration);
        return service.toBuilder().clearUpdateStatus().setJobStatus(status).build();
    }
}
