package io.osmia.client.engine;

import com.google.gson.JsonObject;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.KnownTexts;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the engines of several nodes at once. Each method returns a reply for each node, in their order.
 * A node that is down is not asked. Failures of the leader and missing rights are thrown as {@link StatusRuntimeException}.
 */
public record NodeEngines(Channel channel, List<Node> nodes) {

    private static final int PIECE = 128 << 10;

    /** Receives the messages of engines' progress streams, from one thread at a time. */
    public interface Progress {
        void accept(Node node, JsonObject message) throws IOException;
    }

    private interface Reader {
        EngineReply read(Node node, EngineCall call) throws IOException;
    }

    /** The outcome for one node: a reply, or a failure that concerns the whole request. */
    private record Outcome(EngineReply reply, @Nullable RuntimeException failure) {}

    /** All nodes that offer an engine, by name. */
    public static NodeEngines of(OsmiaClient client) {
        return new NodeEngines(client.channel(), client.nodes().list().stream()
                .filter(node -> !kind(node).isEmpty())
                .sorted(Comparator.comparing(NodeName::of))
                .toList());
    }

    /** Such as {@code docker}; empty for a node without an engine. */
    public static String kind(Node node) {
        return node.getDescription().getEngine().getLabelsOrDefault(ContainerTasks.ENGINE_LABEL, "");
    }

    public static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    public NodeEngines only(Predicate<Node> wanted) {
        return new NodeEngines(channel, nodes.stream().filter(wanted).toList());
    }

    /** Waits for all nodes; the leader gives up on a silent one after ten seconds. */
    public List<EngineReply> ask(EngineRequest.Builder request) throws IOException {
        return ask(request, Duration.ofDays(1));
    }

    /** @param grace how long the other nodes may take after the first success */
    public List<EngineReply> ask(EngineRequest.Builder request, Duration grace) throws IOException {
        return send(request, null, grace,
                (node, call) -> new EngineReply(node, call.answer().getStatus(), call.text()));
    }

    /**
     * For a request that takes an archive and answers with progress. An error in the progress becomes a reply with the
     * status 500. The slowest node sets the pace for the archive.
     */
    public List<EngineReply> stream(EngineRequest.Builder request, InputStream archive, Progress progress)
            throws IOException {
        Object turn = new Object();
        return send(request, archive, Duration.ofDays(1), (node, call) -> {
            if (call.answer().getStatus() >= 300) {
                return new EngineReply(node, call.answer().getStatus(), call.text());
            }
            BufferedReader text = new BufferedReader(new InputStreamReader(call.body(), StandardCharsets.UTF_8));
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                for (JsonObject message : messages(line)) {
                    if (!GoJson.text(message, "error").isEmpty()) {
                        return new EngineReply(node, 500, " " + GoJson.text(message, "error"));
                    }
                    synchronized (turn) {
                        progress.accept(node, message);
                    }
                }
            }
            return new EngineReply(node, 200, "");
        });
    }

    /** A line may have several messages. */
    private static List<JsonObject> messages(String line) {
        List<JsonObject> messages = new ArrayList<>();
        if (!line.isBlank()) {
            new JsonStreamParser(line).forEachRemaining(message -> messages.add(message.getAsJsonObject()));
        }
        return messages;
    }

    private List<EngineReply> send(EngineRequest.Builder request, @Nullable InputStream archive, Duration grace,
            Reader reader) throws IOException {
        BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
        List<EngineCall> calls = new ArrayList<>();
        List<CompletableFuture<Boolean>> readers = new ArrayList<>();
        try {
            for (Node node : only(node -> !isDown(node)).nodes()) {
                EngineCall call = EngineCall.open(channel, request.clone().setNodeId(node.getId()));
                calls.add(call);
                readers.add(CompletableFuture.supplyAsync(() -> outcomes.add(read(node, call, reader)),
                        Thread.ofVirtual().name("osmia-engine-reply")::start));
            }
            if (archive != null) {
                broadcast(archive, calls);
            }
            return collect(outcomes, calls.size(), grace);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("the request was interrupted").asRuntimeException();
        } finally {
            calls.forEach(EngineCall::close);
            readers.forEach(CompletableFuture::join); // no progress may follow the return
        }
    }

    /** Closes the call at the end, so that a node which has refused the archive does not hold up the others. */
    private static Outcome read(Node node, EngineCall call, Reader reader) {
        try (call) {
            return new Outcome(reader.read(node, call), null);
        } catch (StatusRuntimeException e) {
            String why = String.valueOf(e.getStatus().getDescription());
            boolean ofNode = RefusalCode.NODE_FAILED.is(e) || KnownTexts.namesNode(why, node);
            return new Outcome(new EngineReply(node, EngineReply.UNREACHABLE, why), ofNode ? null : e);
        } catch (IOException | RuntimeException e) {
            return new Outcome(new EngineReply(node, 500, String.valueOf(e.getMessage())), null);
        }
    }

    private static void broadcast(InputStream archive, List<EngineCall> calls) throws IOException {
        List<EngineCall> open = new ArrayList<>(calls);
        byte[] piece = new byte[PIECE];
        for (int count = archive.read(piece); count >= 0 && !open.isEmpty(); count = archive.read(piece)) {
            // The calls keep their last messages, so they share each one. The reader of a call that has ended has the reason.
            EngineInput message = EngineInput.newBuilder().setData(ByteString.copyFrom(piece, 0, count)).build();
            open.removeIf(call -> !call.write(message));
        }
        for (EngineCall call : open) {
            call.output().close();
        }
    }

    private List<EngineReply> collect(BlockingQueue<Outcome> outcomes, int count, Duration grace)
            throws InterruptedException {
        Map<String, EngineReply> replies = new HashMap<>();
        long end = 0;
        boolean success = false;
        while (replies.size() < count) {
            Outcome next = success ? outcomes.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS) : outcomes.take();
            if (next == null) {
                break;
            }
            if (next.failure() != null) {
                throw next.failure();
            }
            replies.put(next.reply().node().getId(), next.reply());
            if (!success && next.reply().isOk()) {
                success = true;
                end = System.nanoTime() + grace.toNanos();
            }
        }
        return nodes.stream().map(node -> replies.getOrDefault(node.getId(), new EngineReply(node,
                EngineReply.UNREACHABLE,
                "node " + NodeName.of(node) + (isDown(node) ? " is down" : " does not answer"))))
                .toList();
    }
}
