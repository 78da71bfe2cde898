package io.osmia.shell.process;

import io.grpc.Channel;
import io.osmia.client.connect.Connector;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * All that a command may use of the outside world. Commands have no process-wide state, so they run in a test or inside a node as
 * they do on the command line.
 *
 * @param in standard input
 * @param out standard output, for results
 * @param err standard error, for errors and progress
 * @param environment environment variables
 * @param home the installation from which {@code quickstart} starts a node; empty if there is none
 * @param clock the current time, for ages and timeouts
 * @param pause sleeps between two polls
 * @param connector provides the channel to a manager
 */
public record Surroundings(
        InputStream in,
        PrintStream out,
        PrintStream err,
        Map<String, String> environment,
        String home,
        InstantSource clock,
        Consumer<Duration> pause,
        Connector connector) {

    /** For a command inside a node: it calls this manager whatever it names, and an interrupt ends its pauses. */
    public static Surroundings inNode(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment,
            Channel manager) {
        return new Surroundings(in, out, err, environment, "", InstantSource.system(), Surroundings::sleep,
                place -> manager);
    }

    public Surroundings with(Connector other) {
        return new Surroundings(in, out, err, environment, home, clock, pause, other);
    }

    private static void sleep(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
