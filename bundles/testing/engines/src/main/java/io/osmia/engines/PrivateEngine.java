package io.osmia.engines;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A separate container engine for tests, with its own folders, socket and network namespace, so that it does not touch
 * the network devices or the firewall of the machine. Its containers outlive it. It can be stopped, killed, frozen and
 * started again. Not thread-safe.
 */
public abstract sealed class PrivateEngine implements AutoCloseable permits PrivateDocker, PrivatePodman {

    static final Duration BOUND = Duration.ofSeconds(60);

    private static final byte[] NOTHING = new byte[0];

    private final Path dir;
    private final boolean onMachine;
    private final Process namespace;
    private @Nullable Process process;

    /**
     * @param prefix prefix of its folder's name; keep it short, because the paths of its sockets are limited to 107
     *     bytes
     * @param machine command prefix that runs a program on a test host; empty for a new namespace
     */
    PrivateEngine(String prefix, List<String> machine) throws IOException {
        this.onMachine = !machine.isEmpty();
        this.dir = Files.createTempDirectory(prefix);
        this.namespace = new ProcessBuilder(Programs.holder(machine)).redirectErrorStream(true).start();
        // Only after this line the process is certain to be in its own namespace.
        @Nullable String word = namespace.inputReader().readLine();
        if (!"up".equals(word)) {
            namespace.destroyForcibly();
            throw new IOException("no namespace of its own: " + word);
        }
    }

    /** Name of the busybox image, which the engine has already. */
    public abstract String image();

    public abstract Path socket();

    /** Starts the engine, or starts it again, and waits until it answers. */
    public abstract void run() throws Exception;

    /** The folder of the engine. */
    final Path dir() {
        return dir;
    }

    /** The command line for a program that runs in the engine's namespaces and with its programs. */
    final List<String> inNamespace(String... words) {
        List<String> command = new ArrayList<>(Programs.entering(namespace.pid(), onMachine));
        command.addAll(List.of(words));
        return command;
    }

    /** The command prefix for a program of this machine in the engine's network. */
    final List<String> inNetwork() {
        return List.of("nsenter", "--net=/proc/" + namespace.pid() + "/ns/net");
    }

    final Process started(Process engine) {
        process = engine;
        return engine;
    }

    /** Sends a GET request for this path; returns the response body. */
    public final String get(String path) throws IOException {
        return call("GET", path);
    }

    /** Sends a POST request with this JSON document; returns the response body. */
    public final String post(String path, String json) throws IOException {
        return call("POST", path, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    public final void delete(String path) throws IOException {
        call("DELETE", path);
    }

    final String call(String method, String path, String type, byte[] body) throws IOException {
        UnixHttp.Answer answer = UnixHttp.call(socket(), method, path, type, body);
        if (answer.status() >= 300) {
            throw new IOException(method + " " + path + ": " + answer.status() + " " + answer.body());
        }
        return answer.body();
    }

    private String call(String method, String path) throws IOException {
        return call(method, path, "application/json", NOTHING);
    }

    final boolean answers(String path) {
        try {
            return !get(path).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    final boolean listens() {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(socket()));
        } catch (IOException e) {
            return false;
        }
    }

    /** Stops the engine normally; its containers keep running. */
    public final void stop() throws InterruptedException {
        end(running());
    }

    /** Kills the engine; its containers keep running. */
    public final void kill() throws InterruptedException {
        if (!running().destroyForcibly().waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("process " + running().pid() + " does not die");
        }
    }

    /** Freezes the engine: its processes still exist, but do not answer. */
    public final void hold() throws IOException, InterruptedException {
        signal("STOP");
        // On a busy machine some threads stop later, and may still answer until then.
        Awaitility.await("every thread stands still").atMost(BOUND).pollInterval(Duration.ofMillis(5)).until(() -> {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(running().pid()), "task"))) {
                return threads.allMatch(PrivateEngine::standsStill);
            }
        });
    }

    private static boolean standsStill(Path thread) {
        try {
            return Files.readString(thread.resolve("status")).contains("State:\tT");
        } catch (IOException gone) {
            return true;
        }
    }

    public final void release() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, Long.toString(running().pid())).start().waitFor();
    }

    final boolean everRan() {
        return process != null;
    }

    final Process running() {
        if (process == null) {
            throw new IllegalStateException("it was not started");
        }
        return process;
    }

    static void end(Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("process " + process.pid() + " does not end");
        }
    }

    final ProcessBuilder.Redirect toLog() {
        return ProcessBuilder.Redirect.appendTo(dir.resolve("log").toFile());
    }

    /** The output of the engine and its programs. */
    final String log() {
        try {
            return Files.readString(dir.resolve("log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Ends the engine and removes its containers. */
    abstract void clear() throws Exception;

    /** Ends the engine and all its containers, and removes every trace of it. */
    @Override
    public final void close() throws Exception {
        try {
            clear();
        } finally {
            namespace.destroyForcibly().waitFor();
            killLeftovers();
            unmount();
            delete();
        }
    }

    /** A killed engine leaves processes behind that name its folder, and that no engine ever ends. */
    private void killLeftovers() {
        ProcessHandle.allProcesses().filter(this::namesFolder).forEach(ProcessHandle::destroyForcibly);
    }

    private boolean namesFolder(ProcessHandle process) {
        try {
            return Files
                    .readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"), StandardCharsets.ISO_8859_1)
                    .contains(dir + "/");
        } catch (IOException gone) {
            return false;
        }
    }

    /** Mounts in the engine's folder would prevent its deletion. */
    private void unmount() throws IOException, InterruptedException {
        for (String line : Files.readAllLines(Path.of("/proc/self/mounts"))) {
            String mounted = line.split(" ", -1)[1];
            if (mounted.startsWith(dir + "/")) {
                new ProcessBuilder("umount", "-l", mounted).start().waitFor();
            }
        }
    }

    /** Files may disappear at the same time, because processes are still ending. */
    private void delete() throws IOException {
        Files.walkFileTree(dir, new SimpleFileVisitor<>() {

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                return removed(file);
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, e);
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException e) throws IOException {
                return e == null || e instanceof NoSuchFileException
                        ? removed(folder)
                        : super.postVisitDirectory(folder, e);
            }

            private FileVisitResult removed(Path path) {
                path.toFile().delete();
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
