package io.osmia.network.internal.kernel;

import io.osmia.loops.RunningTime;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs programs as child processes of the node, with a time limit. Thread-safe. */
public final class LocalMachine implements Machine {

    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final int LONGEST_MESSAGE = 500;

    private final Duration limit;

    /**
     * Threads for the pipes of the programs, since reading and writing a pipe can be neither interrupted nor limited in
     * time.
     */
    private final ExecutorService pipes = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 2, TimeUnit.SECONDS, new SynchronousQueue<>(),
            Thread.ofPlatform().name("networks-pipe-", 0).daemon(true).factory());

    public LocalMachine() {
        this(Duration.ofSeconds(20));
    }

    /** @param limit the running time after which a program is killed */
    public LocalMachine(Duration limit) {
        this.limit = limit;
    }

    @Override
    public String run(String input, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        String output;
        try {
            pipes.execute(() -> feed(process, input));
            Future<byte[]> read = pipes.submit(() -> {
                byte[] all = process.getInputStream().readAllBytes();
                process.waitFor();
                return all;
            });
            output = new String(RunningTime.get(read, limit), StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            throw new IOException(String.join(" ", command) + " has not ended within " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(String.join(" ", command) + ": " + e.getCause(), e);
        } finally {
            // Not Process.destroyForcibly, which would wait for a blocked write to close the input.
            process.toHandle().destroyForcibly();
        }
        if (process.exitValue() != 0) {
            String said = output.strip().replace('\n', ' ');
            throw new IOException(String.join(" ", command) + ": "
                    + said.substring(0, Math.min(said.length(), LONGEST_MESSAGE)));
        }
        return output;
    }

    @Override
    public boolean hasChain(String table, String chain) throws InterruptedException {
        return hasChain(Namespaces.MACHINE, table, chain);
    }

    /** Starts no program, since each audit asks this for each task. */
    private static boolean hasChain(String namespace, String table, String chain) throws InterruptedException {
        try (NetfilterSocket socket = new NetfilterSocket(namespace)) {
            return socket.hasChain(table, chain);
        } catch (IOException e) {
            return false; // the namespace is gone
        }
    }

    @Override
    public OptionalInt rulesGeneration() throws InterruptedException {
        try (NetfilterSocket socket = new NetfilterSocket(Namespaces.MACHINE)) {
            return socket.generation();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public Machine in(String namespace) {
        Machine programs = Machine.super.in(namespace);
        return new Machine() {
            @Override
            public String run(String input, List<String> command) throws IOException, InterruptedException {
                return programs.run(input, command);
            }

            @Override
            public boolean hasChain(String table, String chain) throws InterruptedException {
                return LocalMachine.hasChain(namespace, table, chain);
            }

            /** Starts no program, since each start of a task waits for this. */
            @Override
            public void set(String... parameters) throws IOException, InterruptedException {
                for (String parameter : parameters) {
                    String[] nameAndValue = parameter.split("=", 2);
                    Namespaces.open(namespace, () -> Files.writeString(Path.of("/proc/sys/net", nameAndValue[0]),
                            nameAndValue[1], StandardOpenOption.WRITE));
                }
            }
        };
    }

    private static void feed(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The program has ended already; its exit code tells why.
        }
    }
}
