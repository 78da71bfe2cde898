package io.osmia.shell.internal.machines;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.shell.internal.ssh.Ssh;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** The SSH connections of one command, and its lines of progress. */
final class Machines implements AutoCloseable {

    private static final int AT_ONCE = 4;

    private final NodeConnection session;
    private final Map<SshTarget, Ssh> connections = new ConcurrentHashMap<>();
    private final ShutdownHook atSignal = ShutdownHook.run(() -> connections.values().forEach(Ssh::close));

    Machines(NodeConnection session) {
        this.session = session;
    }

    /** Logs in. Call it for one machine at a time, because ssh may ask questions. */
    Machine survey(SshTarget target) {
        if (!target.socket().isEmpty()) {
            throw Failure
                    .usage("this command only handles nodes in /var/lib/osmia; leave the path out of " + target.url());
        }
        Ssh ssh = connections.computeIfAbsent(target, _ -> Ssh.shared(target, session.surroundings().environment()));
        Machine machine = new Machine(target, ssh.run("survey").lines().toList());
        if (!machine.has("systemd")) {
            throw machine.refusal(
                    "does not run Linux with systemd; run 'osmia node' from the archive under its own init system");
        }
        return machine;
    }

    Ssh to(Machine surveyed) {
        return Objects.requireNonNull(connections.get(surveyed.login()));
    }

    /** Works on several machines at once. Fails with all their failures when the last one has ended. */
    static <T> void inParallel(List<T> perMachine, Consumer<T> work) {
        List<Future<?>> runs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
            perMachine.forEach(item -> runs.add(threads.submit(() -> work.accept(item))));
        }
        List<String> failures = runs.stream().filter(run -> run.state() == Future.State.FAILED)
                .map(run -> String.valueOf(run.exceptionNow().getMessage())).toList();
        if (!failures.isEmpty()) {
            throw Failure.refused(String.join("; ", failures));
        }
    }

    void report(Machine machine, String progress) {
        session.out().println(VisibleText.line(machine.name() + ": " + progress));
        session.out().flush();
    }

    @Override
    public void close() {
        atSignal.close();
        connections.values().forEach(Ssh::close);
    }
}
