package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import io.osmia.client.connect.Connections;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.RemovePluginRequest;
import io.osmia.wire.osmia.RollbackPluginRequest;
import io.osmia.wire.osmia.TaskLogsGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the command line against a fake node, with a clock that advances only when a command pauses. */
final class Cli implements AutoCloseable {

    /** Exit code and output of a command. */
    record Result(int code, String out, String err) {}

    static {
        // Must be set before netty loads, or netty warns at each connection that unix sockets have no keep-alive.
        System.setProperty("org.slf4j.simpleLogger.log.io.netty.bootstrap", "error");
    }

    /** Seconds since the epoch when the test begins. */
    static final long NOW = 1_800_000_000L;

    final FakeControl control = new FakeControl();
    final FakeManager manager = new FakeManager();
    final FakeWatch watch = new FakeWatch();
    final FakeNodePlugins nodePlugins = new FakeNodePlugins();
    final FakeLogBroker broker = new FakeLogBroker();
    final FakeTaskExecs execs = new FakeTaskExecs();
    final FakePlans plans = new FakePlans();
    /** The read consistency that each call requested; an empty string if it requested none. */
    final List<String> reads = new CopyOnWriteArrayList<>();
    final List<Plugin> plugins = new CopyOnWriteArrayList<>();
    /** The requests to the plugin service, and the numbers of bytes sent. */
    final List<Object> asked = new CopyOnWriteArrayList<>();
    volatile PluginChange change = PluginChange.getDefaultInstance();
    volatile String refusal = "";
    final List<LogLine> lines = new CopyOnWriteArrayList<>();
    final List<ReadLogsRequest> logRequests = new CopyOnWriteArrayList<>();
    final Map<String, String> environment = new TreeMap<>();
    String home = "";
    String input = "";
    /** Whether the output goes to a terminal. */
    boolean atTerminal;
    /** Runs at every pause of a command. */
    Runnable meanwhile = () -> {};

    private final Path folder;
    private final FakeNode node;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Instant now = Instant.ofEpochSecond(NOW);

    Cli() throws IOException {
        this(null);
    }

    Cli(@Nullable SslContext tls) throws IOException {
        // Not JUnit's folder: its path may be too long for a socket.
        this.folder = Files.createTempDirectory("osmia-cli");
        this.node = new FakeNode(
                socket(),
                tls,
                reads,
                Stream.concat(
                        Stream.of(control, watch, new FakePlugins(), nodePlugins, broker, execs, plans, new FakeLogs()),
                        manager.services().stream())
                        .toList());
        environment.put("SWARM_SOCKET", socket().toString());
    }

    private final class FakePlugins extends PluginsGrpc.PluginsImplBase {
        @Override
        public StreamObserver<InstallPluginRequest> installPlugin(StreamObserver<PluginChange> observer) {
            return new StreamObserver<>() {
                private int bytes;

                @Override
                public void onNext(InstallPluginRequest part) {
                    bytes += part.getChunk().size();
                    if (part.hasInstall()) {
                        asked.add(part.getInstall());
                    }
                }

                @Override
                public void onError(Throwable cause) {
                    throw new AssertionError(cause);
                }

                @Override
                public void onCompleted() {
                    asked.add(bytes + " bytes");
                    answer(observer);
                }
            };
        }

        @Override
        public void rollbackPlugin(RollbackPluginRequest request, StreamObserver<PluginChange> observer) {
            asked.add(request);
            answer(observer);
        }

        @Override
        public void removePlugin(RemovePluginRequest request, StreamObserver<PluginChange> observer) {
            asked.add(request);
            answer(observer);
        }

        private void answer(StreamObserver<PluginChange> observer) {
            if (!refusal.isEmpty()) {
                observer.onError(Status.FAILED_PRECONDITION.withDescription(refusal).asException());
                return;
            }
            observer.onNext(change);
            observer.onCompleted();
        }

        @Override
        public void listPlugins(ListPluginsRequest request, StreamObserver<ListPluginsResponse> observer) {
            observer.onNext(
                    ListPluginsResponse.newBuilder().addAllPlugins(plugins).build());
            observer.onCompleted();
        }
    }

    private final class FakeLogs extends TaskLogsGrpc.TaskLogsImplBase {
        @Override
        public void readLogs(ReadLogsRequest request, StreamObserver<LogLine> observer) {
            logRequests.add(request);
            lines.stream()
                    .filter(line -> request.getTaskIdsCount() == 0
                            || request.getTaskIdsList().contains(line.getTaskId()))
                    .forEach(observer::onNext);
            observer.onCompleted();
        }
    }

    Path folder() {
        return folder;
    }

    Path socket() {
        return folder.resolve("s");
    }

    Result run(String... words) {
        ByteArrayOutputStream out = printed;
        out.reset();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (Connections connector = new Connections()) {
            Surroundings surroundings = new Surroundings(
                    new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                    stream(out),
                    stream(err),
                    environment,
                    home,
                    () -> now,
                    this::pause,
                    connector);
            int code = new Shell(surroundings).run(words);
            return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    /** Runs a command, and checks that it succeeds and prints exactly the expected text. */
    void prints(String expected, String... words) {
        Result result = run(words);
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo(expected);
        assertThat(result.code()).isZero();
    }

    /** Runs a command, and checks that it fails with this exit code and one error line; returns the line. */
    String refusal(int code, String... words) {
        Result result = run(words);
        assertThat(result.code()).isEqualTo(code);
        assertThat(result.err()).startsWith("osmia: ").hasLineCount(1);
        return result.err().strip().substring("osmia: ".length());
    }

    private PrintStream stream(OutputStream bytes) {
        return atTerminal
                ? new AtTerminal.Screen(bytes, true)
                : new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private void pause(Duration time) {
        now = now.plus(time);
        meanwhile.run();
    }

    /** The command's output so far. */
    String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    Instant now() {
        return now;
    }

    @Override
    public void close() throws InterruptedException, IOException {
        node.close();
        try (var files = Files.walk(folder)) {
            files.sorted(java.util.Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }
}
