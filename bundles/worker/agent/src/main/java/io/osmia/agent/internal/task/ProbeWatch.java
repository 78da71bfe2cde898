package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.probes.CommandProber;
import io.osmia.agent.internal.probes.PortProber;
import io.osmia.agent.internal.probes.ProbeOutcome;
import io.osmia.agent.internal.probes.TaskPort;
import io.osmia.roles.loops.Defects;
import io.osmia.settings.Probe;
import io.osmia.settings.ProbeLabels;
import io.osmia.wire.swarmkit.TaskSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the probes of the running tasks when they are due (rule 6.16). One thread calls {@link #round}. */
public final class ProbeWatch implements AutoCloseable {

    public static final Duration ROUND = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ProbeWatch.class);
    /** A single failure counts, so a task that is merely busy gets more time than the usual period. */
    private static final Duration LEAST_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, TaskRunner> runners;
    private final NodeNetworks networks;
    private final PortProber ports = new PortProber();
    private final CommandProber commands;
    private final Map<String, List<Repetition>> byTask = new HashMap<>();

    /** One probe of one task. Its runs do not overlap, and do not wait for other probes. */
    private static final class Repetition {

        private final Supplier<CompletableFuture<ProbeOutcome>> probe;
        private final Supplier<Consumer<ProbeOutcome>> receiver;
        private final Duration period;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(true);
        private long roundsLeft;
        private boolean logged;

        Repetition(Supplier<CompletableFuture<ProbeOutcome>> probe, Supplier<Consumer<ProbeOutcome>> receiver,
                Duration period) {
            this.probe = probe;
            this.receiver = receiver;
            this.period = period;
        }

        void round() {
            if (--roundsLeft <= 0 && last.isDone()) {
                if (last.isCompletedExceptionally()) {
                    Defects.recurs("it cannot run the probes of its tasks", period);
                    if (!logged) {
                        logged = true;
                        LOG.error("cannot run a readiness or role probe of a task; the probe's last result stays"
                                + " in effect", last.exceptionNow());
                    }
                }
                roundsLeft = period.toSeconds() / ROUND.toSeconds();
                Consumer<ProbeOutcome> ofThisRun = receiver.get();
                last = probe.get().thenAccept(ofThisRun);
            }
        }
    }

    ProbeWatch(TaskHost host, Map<String, TaskRunner> runners) {
        this.runners = runners;
        this.networks = host.networks();
        this.commands = new CommandProber(host.executors());
    }

    public void round() {
        byTask.keySet().retainAll(runners.keySet());
        for (TaskRunner runner : runners.values()) {
            if (runner.isProbeable() && !runner.probes().isSuspended()) {
                byTask.computeIfAbsent(runner.id(), _ -> repetitions(runner)).forEach(Repetition::round);
            }
        }
        ports.flush();
    }

    private List<Repetition> repetitions(TaskRunner runner) {
        TaskSpec spec = runner.task().getSpec();
        List<Repetition> all = new ArrayList<>();
        ProbeLabels.readiness(spec)
                .ifPresent(probe -> all.add(repetition(runner, probe, () -> runner.probes()::readiness)));
        ProbeLabels.roles(spec).forEach(
                (role, probe) -> all.add(repetition(runner, probe, () -> runner.probes().role(role))));
        return List.copyOf(all);
    }

    private Repetition repetition(TaskRunner runner, Probe probe, Supplier<Consumer<ProbeOutcome>> receiver) {
        Duration period = ProbeLabels.period(runner.task().getSpec());
        Duration timeout = Collections.max(List.of(period, LEAST_TIMEOUT));
        Supplier<CompletableFuture<ProbeOutcome>> run = switch (probe) {
            case Probe.Command(List<String> words) ->
                commands.probe(() -> runner.handle().orElseThrow(), words, timeout);
            case Probe.Http http -> onPort(runner, probe, http.port(), timeout);
            case Probe.Tcp tcp -> onPort(runner, probe, tcp.port(), timeout);
        };
        return new Repetition(run, () -> runner.probes().unlessPaused(receiver.get()), period);
    }

    private Supplier<CompletableFuture<ProbeOutcome>> onPort(TaskRunner runner, Probe probe, int number,
            Duration timeout) {
        TaskPort port = new TaskPort(runner.task(), () -> runner.status().getContainer(), networks, number);
        return () -> ports.add(probe, port, timeout);
    }

    @Override
    public void close() {
        ports.close();
        commands.close();
    }
}
