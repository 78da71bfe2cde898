package io.osmia.orchestrator;

import com.google.protobuf.Timestamp;
import io.osmia.wire.swarmkit.JobStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;

/** The runs of a job. It runs when it is created, and once more after each update (rules 1.4.17, 1.4.18). */
public final class JobIteration {

    private JobIteration() {}

    /** Whether the service is a replicated or a global job. */
    public static boolean isJob(ServiceSpec spec) {
        return spec.hasReplicatedJob() || spec.hasGlobalJob();
    }

    /** Gives a new job its first iteration; returns other services unchanged. */
    public static Service first(Service created, Timestamp now) {
        return isJob(created.getSpec()) ? with(created, 0, now) : created;
    }

    /** Gives an updated job its next iteration and no update status (rule 3.3.6); returns other services unchanged. */
    public static Service next(Service changed, Timestamp now) {
        return isJob(changed.getSpec())
                ? with(changed, changed.getJobStatus().getJobIteration().getIndex() + 1, now)
                : changed;
    }

    private static Service with(Service service, long iteration, Timestamp now) {
        JobStatus.Builder status = JobStatus.newBuilder().setLastExecution(now);
        status.getJobIterationBuilder().setIndex(iteration);
        return service.toBuilder().clearUpdateStatus().setJobStatus(status).build();
    }
}
