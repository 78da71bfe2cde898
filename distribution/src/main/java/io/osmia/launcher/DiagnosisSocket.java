package io.osmia.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.grpc.StatusRuntimeException;
import io.osmia.embed.EmbeddedNode;
import io.osmia.settings.node.NodeSetting;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.transport.SocketFile;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ProblemsGrpc;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/**
 * Answers {@code osmia node report}, {@code node doctor}, {@code node join} and {@code node log-level}: a word in, a text out. It needs no bundle, no role and no virtual
 * thread, so it also works in a node that hangs.
 */
final class DiagnosisSocket implements AutoCloseable {

    private static final int LONGEST_REQUEST = 16;

    private final EmbeddedNode node;
    private final List<String> flags;

    DiagnosisSocket(EmbeddedNode node, Map<NodeSetting, String> given) {
        this.node = node;
        flags = given.entrySet().stream().filter(flag -> !flag.getKey().isSecret())
                .map(flag -> flag.getKey().flag() + " " + flag.getValue()).toList();
        Thread.ofPlatform().name("diagnosis").daemon().start(this::listen);
    }

    private void listen() {
        try (ServerSocketChannel socket = SocketFile.bind(node.stateDir().resolve(NodeDiagnosis.SOCKET), "rw-------")) {
            while (true) {
                SocketChannel client = socket.accept();
                Thread.ofPlatform().name("diagnosis-answer").daemon().start(() -> serve(client));
            }
        } catch (IOException e) {
            log().info("'osmia node report' and 'node log-level' cannot reach this node: " + e.getMessage());
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            String request = new String(Channels.newInputStream(client).readNBytes(LONGEST_REQUEST), UTF_8);
            Channels.newOutputStream(client).write(answer(request).getBytes(UTF_8));
        } catch (IOException e) {
            log().fine("a request for a report has ended early: " + e);
        }
    }

    private String answer(String request) {
        if (NodeDiagnosis.LEVELS.contains(request)) {
            Logging.setLevel(request);
            return "the log level is " + request + " until the node stops";
        }
        return switch (request) {
            case "state" -> state();
            case "phase" -> node.state().phase() + " " + node.state().role();
            case "stall" -> String.valueOf(isLeaderStalled());
            case "log" -> Logging.TAIL.text();
            case "debug-log" -> Logging.TAIL_WITH_DEBUG.text();
            case "threads" -> threads();
            default -> "this node does not know the request";
        };
    }

    private boolean isLeaderStalled() {
        try {
            return ProblemsGrpc.newBlockingStub(node.client().channel()).withDeadlineAfter(Duration.ofSeconds(5))
                    .listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList().stream()
                    .anyMatch(problem -> problem.getCode().equals("leader-stalled"));
        } catch (StatusRuntimeException notServing) {
            return false;
        }
    }

    private String state() {
        Runtime java = Runtime.getRuntime();
        return "%s\nJava %s, started %s, heap %d of %d MiB\n%s".formatted(node.state(), Runtime.version(),
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime()),
                (java.totalMemory() - java.freeMemory()) >> 20, java.maxMemory() >> 20, String.join("\n", flags));
    }

    /** The JDK lists virtual threads only into a file. */
    private synchronized String threads() {
        Path file = node.stateDir().resolve(".threads");
        try (Closeable _ = () -> Files.deleteIfExists(file)) {
            Files.deleteIfExists(file);
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpThreads(file.toString(),
                    HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            return Files.readString(file);
        } catch (IOException | UncheckedIOException fullDisk) {
            return Arrays.toString(ManagementFactory.getThreadMXBean().dumpAllThreads(true, false));
        }
    }

    private static Logger log() {
        return Logger.getLogger(DiagnosisSocket.class.getName());
    }

    /** The socket itself ends with the process. */
    @Override
    public void close() {
        node.stateDir().resolve(NodeDiagnosis.SOCKET).toFile().delete();
    }
}
