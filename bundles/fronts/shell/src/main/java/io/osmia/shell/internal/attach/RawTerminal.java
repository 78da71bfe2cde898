package io.osmia.shell.internal.attach;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.wire.osmia.ShellSize;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Arrays;
import java.util.Optional;
import sun.misc.Signal;

/** The terminal of this process in raw mode, which passes every key on unchanged. Closing restores the former mode. */
public final class RawTerminal implements AutoCloseable {

    private final String former;
    private final Thread atEnd = new Thread(this::restore, "osmia-terminal");

    private RawTerminal(String former) {
        this.former = former;
    }

    /** Empty when standard input and output are not both a terminal. */
    public static Optional<RawTerminal> open() throws IOException, InterruptedException {
        if (!isHere()) {
            return Optional.empty();
        }
        RawTerminal terminal = new RawTerminal(ask("stty", "-g"));
        Runtime.getRuntime().addShutdownHook(terminal.atEnd); // restores the mode when a signal ends the process
        ask("stty", "raw", "-echo");
        return Optional.of(terminal);
    }

    private static boolean isHere() throws IOException, InterruptedException {
        return Program.of("sh", "-c", "test -t 0 && test -t 1").inputFrom(Redirect.INHERIT).outputTo(Redirect.INHERIT)
                .run(Program.NO_TIME_LIMIT).succeeded();
    }

    public ShellSize size() throws IOException, InterruptedException {
        String[] rowsAndColumns = ask("stty", "size").split(" ");
        if (rowsAndColumns.length != 2) {
            return ShellSize.getDefaultInstance();
        }
        return ShellSize.newBuilder()
                .setRows(Integer.parseUnsignedInt(rowsAndColumns[0]))
                .setColumns(Integer.parseUnsignedInt(rowsAndColumns[1]))
                .build();
    }

    /** Runs the callback whenever the terminal is resized. */
    public static void onResize(Runnable changed) {
        Signal.handle(new Signal("WINCH"), signal -> changed.run());
    }

    private static String ask(String... command) throws IOException {
        ProgramResult result =
                Program.of(command).inputFrom(Redirect.INHERIT).runUninterruptibly(Program.NO_TIME_LIMIT);
        if (!result.succeeded()) {
            throw new IOException(Arrays.toString(command) + " failed");
        }
        return result.output().strip();
    }

    private void restore() {
        try {
            ask("stty", former);
        } catch (IOException e) {
            // the terminal is gone, or stty does not work: there is no other way to restore the mode
        }
    }

    @Override
    public void close() {
        restore();
    }
}
