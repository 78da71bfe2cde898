package io.osmia.api.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A program of this machine, and how to run it. Not thread-safe.
 *
 * <pre>{@code
 * ProgramResult result = Program.of("zfs", "list").run(Duration.ofSeconds(10));
 * }</pre>
 *
 * <p>A name without a slash is looked up in the {@code PATH} of this JVM. A run ends with its program, also if a child of the program
 * keeps the output open. Texts are UTF-8.
 */
public final class Program {

    /** The time limit for a program that asks the user, or whose work has no bound. */
    public static final Duration NO_TIME_LIMIT = ChronoUnit.FOREVER.getDuration();

    /** Each pipe takes this many bytes without blocking. */
    private static final int SMALLEST_PIPE = 4096;

    private final List<String> command;
    private final ProcessBuilder builder = new ProcessBuilder();
    private byte[] input = {};
    private List<String> secrets = List.of();
    private int mostBytes = 16 << 20;
    private boolean truncates;
    private LongSupplier clock = System::nanoTime;

    private Program(List<String> command) {
        this.command = command;
    }

    /** The program with this name or path, followed by its arguments. No shell reads them. */
    public static Program of(String... command) {
        return of(List.of(command));
    }

    /** See {@link #of(String...)}. */
    public static Program of(List<String> command) {
        return new Program(List.copyOf(command));
    }

    /** Sets the working directory. */
    public Program directory(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    /** Removes all environment variables but these. By default the program has those of this JVM. */
    public Program clearEnvironment(String... kept) {
        builder.environment().keySet().retainAll(List.of(kept));
        return this;
    }

    /** Removes these environment variables. */
    public Program unset(String... names) {
        builder.environment().keySet().removeAll(List.of(names));
        return this;
    }

    /** Adds environment variables. Unlike arguments, other users of the machine cannot read them. */
    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Sets the standard input, which is empty by default. */
    public Program input(String text) {
        input = text.getBytes(UTF_8);
        return this;
    }

    /** Takes the standard input from a file or from this JVM. */
    public Program inputFrom(Redirect source) {
        builder.redirectInput(source);
        return this;
    }

    /** Sends the standard output there, and not into the result. */
    public Program outputTo(Redirect target) {
        builder.redirectOutput(target);
        return this;
    }

    /** Sends the standard error there, and not into the result. */
    public Program errorsTo(Redirect target) {
        builder.redirectError(target);
        return this;
    }

    /** Makes the standard error a part of the standard output. */
    public Program mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Lets a run fail if its output or its errors exceed this size. The default is 16 MiB. */
    public Program limitOutput(int bytes) {
        mostBytes = bytes;
        truncates = false;
        return this;
    }

    /** Keeps only the first bytes of the output and of the errors, and lets the program write any amount. */
    public Program truncateOutput(int bytes) {
        mostBytes = bytes;
        truncates = true;
        return this;
    }

    /** Replaces these values by {@code ***} in the result. */
    public Program hiding(Collection<String> values) {
        secrets = List.copyOf(values);
        return this;
    }

    /** Measures the time limit with this source of nanoseconds in place of {@link System#nanoTime}. */
    public Program clock(LongSupplier nanos) {
        clock = nanos;
        return this;
    }

    /**
     * Runs the program to its end. At the time limit, and with each exception, the program and its descendants are killed.
     *
     * @throws IOException if the program does not start, or exceeds {@link #limitOutput}
     */
    public ProgramResult run(Duration limit) throws IOException, InterruptedException {
        Process process = start();
        try {
            return await(process, limit);
        } finally {
            kill(process);
        }
    }

    /** Like {@link #run}, for work that must not stop halfway. An interrupt stays set. */
    public ProgramResult runUninterruptibly(Duration limit) throws IOException {
        Process process = start();
        try {
            return watch(process, process.getInputStream(), limit).awaitUninterruptibly();
        } finally {
            kill(process);
        }
    }

    /** Starts the program with its input, and leaves its output and its end to the caller. */
    public Process start() throws IOException {
        Process process = startInteractive();
        byte[] bytes = input;
        if (bytes.length <= SMALLEST_PIPE) {
            feed(process, bytes);
        } else {
            Thread.ofPlatform().daemon().name("program-input").start(() -> feed(process, bytes));
        }
        return process;
    }

    /** Like {@link #start}, but the caller writes and closes the input. */
    public Process startInteractive() throws IOException {
        return SearchPath.OF_JVM.start(builder, command);
    }

    /** The wait of {@link #run}, for a started process. After an exception the process runs on. */
    public ProgramResult await(Process process, Duration limit) throws IOException, InterruptedException {
        return watch(process, process.getInputStream(), limit).await();
    }

    /** Like {@link #await}, while another thread reads the standard output. */
    public ProgramResult awaitErrors(Process process, Duration limit) throws IOException, InterruptedException {
        return watch(process, InputStream.nullInputStream(), limit).await();
    }

    /** Kills a running process and its descendants. Does not wait, and leaves the streams open. */
    public static void kill(Process process) {
        if (process.isAlive()) {
            Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Returns the text with {@code ***} in place of each value. */
    public static String hide(String text, Collection<String> values) {
        String hidden = text;
        // One value may contain another.
        for (String value : values.stream().sorted(Comparator.comparing(String::length).reversed()).toList()) {
            hidden = value.isEmpty() ? hidden : hidden.replace(value, "***");
        }
        return hidden;
    }

    private ProgramWait watch(Process process, InputStream output, Duration limit) {
        long start = clock.getAsLong();
        return new ProgramWait(process, capture(output), capture(process.getErrorStream()),
                () -> Duration.ofNanos(clock.getAsLong() - start).compareTo(limit) >= 0);
    }

    private CapturedStream capture(InputStream stream) {
        return new CapturedStream(command.getFirst(), stream, mostBytes, truncates, secrets);
    }

    private static void feed(Process process, byte[] bytes) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(bytes);
        } catch (IOException ended) {
            // The program has ended without reading its input; its exit code tells why.
        }
    }
}
