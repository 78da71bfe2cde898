package io.osmia.agent.internal.probes;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.Registration;
import io.osmia.settings.Probe;
import io.osmia.settings.ProbeLabels;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the commands of probes beside their tasks. Each run looks its executor up, so probes outlast a swap. Thread-safe. */
public final class CommandProber implements AutoCloseable {

    /** The time limit for starting a command. A slow engine says nothing about the task. */
    private static final Duration BEGIN = Duration.ofSeconds(30);
    private static final Duration LONGEST_HANG = Duration.ofMinutes(5);

    /** This environment variable tells an executor to end the command's children with it (rule 6.16.6). */
    private static final String PROBE = "OSMIA_PROBE=1";

    private final ExecutorRegistry executors;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("agent-command-probe").factory());

    public CommandProber(ExecutorRegistry executors) {
        this.executors = executors;
    }

    /** Names the task's probes if the executor could never run them. */
    public static Optional<String> unsupported(Task task, ExecutorRegistry.Offer offer) {
        return Stream
                .concat(ProbeLabels.readiness(task.getSpec()).stream(),
                        ProbeLabels.roles(task.getSpec()).values().stream())
                .filter(probe -> probe instanceof Probe.Command && !(offer.executor() instanceof TaskExec))
                .findFirst().map(_ -> "probes with a command");
    }

    /** Each call of the result is one run of the probe. */
    public Supplier<CompletableFuture<ProbeOutcome>> probe(Supplier<TaskHandle> handle, List<String> command,
            Duration timeout) {
        Runs runs = new Runs(new TaskExec.ExecRequest(command, List.of(PROBE), "", "", false, false, 0, 0), timeout);
        return () -> runs.start(handle.get());
    }

    /**
     * The runs of one probe (rule 6.16.6). A killed command can leave zombies in a container without an init process. So each command that
     * hangs gets twice the time of the last one before it is killed, and no other starts meanwhile.
     */
    private final class Runs {

        private final TaskExec.ExecRequest request;
        private final Duration timeout;
        private volatile Duration killAfter;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

        Runs(TaskExec.ExecRequest request, Duration timeout) {
            this.request = request;
            this.timeout = timeout;
            this.killAfter = timeout;
        }

        CompletableFuture<ProbeOutcome> start(TaskHandle handle) {
            if (!last.isDone()) {
                return CompletableFuture.completedFuture(new ProbeOutcome.Unknown());
            }
            CompletableFuture<ProbeOutcome> late = new CompletableFuture<>();
            CompletableFuture<ProbeOutcome> ended = CompletableFuture.supplyAsync(() -> run(handle, late), threads);
            last = ended;
            return late.applyToEither(ended, Function.identity());
        }

        private ProbeOutcome run(TaskHandle handle, CompletableFuture<ProbeOutcome> late) {
            if (!(executors.forHandle(handle).orElse(null) instanceof ExecutorRegistry.Offer offer)) {
                return new ProbeOutcome.Unknown();
            }
            if (!(offer.executor() instanceof TaskExec exec)) {
                return new ProbeOutcome.Failed("executor " + handle.executorKind() + " cannot run commands");
            }
            try (Registration _ = executors.sessions().add(offer.installed(), Thread.currentThread()::interrupt);
                    TaskExec.Session session = Objects
                            .requireNonNull(offer.installed().ask("probe", BEGIN, () -> exec.exec(handle, request)))) {
                return await(session, late);
            } catch (ExecutorException e) {
                return e.temporary() || !executors.present(offer.installed()) ? new ProbeOutcome.Unknown()
                        : new ProbeOutcome.Failed(ExecutorCall.text(e));
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
                return new ProbeOutcome.Unknown();
            }
        }

        private ProbeOutcome await(TaskExec.Session session, CompletableFuture<ProbeOutcome> late)
                throws ExecutorException, InterruptedException {
            threads.execute(() -> discard(session.stdout()));
            threads.execute(() -> discard(session.stderr()));
            ExecutorCall<Integer> exit = new ExecutorCall<>("wait for a probe", session::await, () -> {});
            threads.execute(exit);
            if (!exit.await(timeout.toNanos())) {
                late.complete(new ProbeOutcome.Late(timeout));
                Duration limit = killAfter;
                if (!exit.await(limit.minus(timeout).toNanos())) {
                    exit.cancel();
                    killAfter = Collections.min(List.of(limit.multipliedBy(2), timeout.plus(LONGEST_HANG)));
                }
                return new ProbeOutcome.Late(timeout);
            }
            killAfter = timeout;
            int code = Objects.requireNonNull(exit.outcome());
            return code == 0 ? new ProbeOutcome.Passed() : new ProbeOutcome.Failed("exit code " + code);
        }
    }

    private static void discard(InputStream output) {
        try {
            output.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The session was closed.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
