package io.osmia.shell;

import io.osmia.api.program.Program;
import io.osmia.client.connect.Connections;
import io.osmia.shell.internal.ssh.DialStdio;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.AtTerminal.Screen;
import io.osmia.shell.internal.thin.ThinClient;
import io.osmia.shell.process.Surroundings;
import io.osmia.text.Terminal;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The {@code osmia} command line. */
public final class Main {

    private static final int BUFFER = 8192;

    private Main() {}

    public static void main(String[] args) {
        if (args.length == 2 && args[0].equals(DialStdio.COMMAND)) {
            Runtime.getRuntime().halt(DialStdio.run(args[1], System.getenv()));
        }
        PrintStream out = stream(FileDescriptor.out, 1);
        PrintStream err = stream(FileDescriptor.err, 2);
        if (AtTerminal.is(err)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> endLine(err), "osmia-signal"));
        }
        int code =
                new ThinClient(out, err, System.getenv()).run(List.of(args)).orElseGet(() -> runHere(out, err, args));
        out.flush();
        err.flush();
        // exit() would run the shutdown hooks that are meant for signals.
        Runtime.getRuntime().halt(code);
    }

    private static int runHere(PrintStream out, PrintStream err, String[] args) {
        configureNetty();
        // The logs of libraries would only clutter the command's output.
        Logger.getLogger("").setLevel(Level.OFF);
        // Even halt() waits 300 ms for an event loop that is still in a system call.
        try (Connections connections = new Connections()) {
            Surroundings surroundings = new Surroundings(
                    System.in,
                    out,
                    err,
                    System.getenv(),
                    System.getProperty("osmia.home", ""),
                    InstantSource.system(),
                    pause -> LockSupport.parkNanos(pause.toNanos()),
                    connections);
            return new Shell(surroundings).run(args);
        }
    }

    /** Turns off features of netty that cost start time and are of no use to a process of half a second. */
    private static void configureNetty() {
        // Without a machine id, netty inspects all network interfaces to derive one.
        System.setProperty("io.netty.machineId", "00:00:00:00:00:00:00:01");
        System.setProperty("io.netty.processId", "1");
        System.setProperty("io.netty.allocator.type", "unpooled");
        System.setProperty("io.netty.leakDetection.level", "disabled");
        System.setProperty("io.netty.eventLoopThreads", "1");
        System.setProperty("io.netty.noPreferDirect", "true");
    }

    /** Ends the line after Ctrl-C; otherwise the shell's prompt would follow directly behind {@code ^C}. */
    private static void endLine(PrintStream terminal) {
        terminal.println();
        terminal.flush();
    }

    private static PrintStream stream(FileDescriptor descriptor, int number) {
        OutputStream file = new BufferedOutputStream(new FileOutputStream(descriptor), BUFFER);
        return Terminal.is(number) ? new Screen(file, false, Main::columns)
                : new PrintStream(file, false, StandardCharsets.UTF_8);
    }

    /** The width of the terminal, from stty, because Java has no API for it. */
    private static int columns() {
        try {
            String[] rowsAndColumns = Program.of("stty", "size").inputFrom(Redirect.from(new File("/dev/tty")))
                    .runUninterruptibly(Program.NO_TIME_LIMIT).output().strip().split(" ");
            return Math.max(AtTerminal.USUAL_WIDTH, Integer.parseInt(rowsAndColumns[rowsAndColumns.length - 1]));
        } catch (IOException | NumberFormatException e) {
            return AtTerminal.USUAL_WIDTH;
        }
    }
}
