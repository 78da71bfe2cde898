package io.osmia.itests.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.osmia.client.connect.Connections;
import io.osmia.shell.Shell;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.Surroundings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Runs commands in the test's JVM. Starting a JVM for one takes twenty times as long as the command. */
public final class CommandInJvm {

    private CommandInJvm() {}

    public static Distribution.Result run(String input, Path socket, String... words) {
        return run(out -> new PrintStream(out, true, UTF_8), input, at(socket), words);
    }

    public static Distribution.Result run(Map<String, String> environment, String... words) {
        return run(out -> new PrintStream(out, true, UTF_8), "", environment, words);
    }

    /** The observer sees each call that goes to the manager. */
    public static Distribution.Result observed(ClientInterceptor observer, Map<String, String> environment,
            String... words) {
        return run(out -> new PrintStream(out, true, UTF_8), "", environment, words, observer);
    }

    private static Map<String, String> at(Path socket) {
        return Map.of("SWARM_SOCKET", socket.toString());
    }

    /** The same with standard output at a terminal of 100 columns. */
    public static Distribution.Result atTerminal(Path socket, String... words) {
        return run(out -> new AtTerminal.Screen(out, true, () -> 100), "", at(socket), words);
    }

    private static Distribution.Result run(Function<OutputStream, PrintStream> printer, String input,
            Map<String, String> environment,
            String[] words, ClientInterceptor... observers) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (Connections connections = new Connections()) {
            int code = new Shell(new Surroundings(
                    new ByteArrayInputStream(input.getBytes(UTF_8)), printer.apply(out),
                    new PrintStream(err, true, UTF_8), environment,
                    Distribution.HOME.toString(),
                    InstantSource.system(), pause -> LockSupport.parkNanos(pause.toNanos()),
                    place -> ClientInterceptors.intercept(connections.connect(place), observers)))
                    .run(words);
            return new Distribution.Result(code, out.toString(UTF_8), err.toString(UTF_8));
        }
    }
}
