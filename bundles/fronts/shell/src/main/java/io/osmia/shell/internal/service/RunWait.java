package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.JobRun;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Waits for the result of a requested run of a periodic job. Such a job always counts as converged, so only its runs have a result. */
final class RunWait {

    private static final Duration POLL = Duration.ofMillis(250);

    private final NodeConnection session;
    private final Service job;
    private final List<JobRun> earlier;

    /** Create it before the request: the awaited run is the first requested one that is not listed yet. */
    RunWait(NodeConnection session, Service job) {
        this.session = session;
        this.job = job;
        this.earlier = requested();
    }

    /** Returns if the run succeeds. */
    void await(Duration timeout) {
        String name = job.getSpec().getAnnotations().getName();
        String subject = "the run of job " + name;
        String see = "; see 'osmia service runs " + name + "' and 'osmia service logs " + name + "'";
        Instant end = session.now().plus(timeout);
        while (true) {
            JobRun run = requested().stream().filter(this::isNew).findFirst().orElseThrow(
                    () -> Failure
                            .refused(subject + " is no longer listed, because the job was changed or removed" + see));
            switch (run.getResult()) {
                case SUCCEEDED -> {
                    return;
                }
                case RUNNING -> {}
                case TIMED_OUT -> throw Failure.refused(subject + " was stopped at its time limit" + see);
                case REPLACED -> throw Failure.refused(subject + " was replaced by the next run" + see);
                default -> throw Failure.refused(subject + " has failed" + see);
            }
            if (!session.now().isBefore(end)) {
                throw Failure
                        .timedOut(subject + (run.hasStarted() ? " is not complete" : " is still queued") + " after "
                                + timeout.toSeconds() + " s" + see);
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private boolean isNew(JobRun run) {
        return earlier.stream().noneMatch(other -> other.getDue().equals(run.getDue()));
    }

    /** The accepted requests, the oldest first. A queued one has the result RUNNING. */
    private List<JobRun> requested() {
        JobRuns record = ServiceRuns.ask(session, List.of(job)).getOrDefault(job.getId(), JobRuns.getDefaultInstance());
        List<JobRun> runs = new ArrayList<>(record.getRunsList());
        runs.add(record.getQueued());
        return runs.stream()
                .filter(run -> run.getRequested() && run.hasDue() && run.getResult() != JobRun.Result.SKIPPED)
                .toList();
    }
}
