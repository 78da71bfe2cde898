package io.osmia.tck;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/**
 * The tests that every executor has to pass. Vendors extend this class; the documentation of the package lists the
 * methods to implement. The tests of one class run one after the other.
 */
@Timeout(300)
public abstract class ExecutorTck
        implements VerbsTck,
        CancellationTck,
        ExitsTck,
        OutputTck,
        RecoveryTck,
        HandlesTck,
        BackendOutageTck,
        ListingTck,
        TextTck,
        RefusalsTck,
        ValidationTck,
        HealthTck,
        HealthEndsTck,
        ExtrasTck {

    private @Nullable TestEnvironment bench;

    /**
     * Creates a new instance of the executor, always with the same backend. The tests detach it.
     *
     * @param nodeId id of the node on which the executor is installed
     */
    protected abstract Executor open(String nodeId) throws Exception;

    /**
     * Creates a workload that runs the command; everything else is left at its default.
     *
     * @param command program and arguments; {@code sh} and busybox's programs have to be available under their usual
     *     names
     */
    protected abstract Workload workload(List<String> command);

    /** The features that this executor does not have, each with the reason. */
    protected abstract Map<Feature, String> leftOut();

    /** Makes the backend go away while its workloads keep running, as when an engine is stopped or killed. */
    protected void takeBackendAway() throws Exception {
        throw new UnsupportedOperationException("leave BACKEND_AWAY out, or say how to take the backend away");
    }

    /** Starts the backend again; returns when it answers. */
    protected void bringBackendBack() throws Exception {
        throw new UnsupportedOperationException("leave BACKEND_AWAY out, or say how to bring the backend back");
    }

    /**
     * Makes the backend accept calls without answering them, as an engine does after SIGSTOP. If this is not
     * implemented, the test for it is skipped.
     */
    protected void hangBackend() throws Exception {
        Assumptions.abort("how to let the backend hang is not supplied");
    }

    /** Makes a hanging backend continue. */
    protected void resumeBackend() throws Exception {
        // Only needed together with hangBackend().
    }

    /** Number of workloads in the test that recovers many at once. */
    protected int many() {
        return 100;
    }

    /** Time limit for everything without a limit in the contract. */
    protected Duration patience() {
        return Duration.ofSeconds(60);
    }

    /**
     * The handle that the previous version of this executor would have created for the task; empty when there was none.
     */
    protected Optional<TaskHandle> formerHandle(ExecutorTask task, TaskHandle handle) {
        return Optional.empty();
    }

    /** Workloads that the executor's {@link io.osmia.api.executor.TaskValidator} refuses; at least one, if it has that interface. */
    protected List<Workload> invalidWorkloads() {
        return List.of();
    }

    /** A memory limit that is too small for any workload, in bytes. */
    protected long memoryBelowMinimum() {
        return 4096;
    }

    @BeforeEach
    final void openBench() {
        bench = new TestEnvironment(this);
    }

    @AfterEach
    final void closeBench() throws Exception {
        bench().close();
    }

    @Override
    public final TestEnvironment bench() {
        return Objects.requireNonNull(bench, "no test runs");
    }

    @Override
    public final ExecutorTck tck() {
        return this;
    }
}
