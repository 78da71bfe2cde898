package io.osmia.plugins.internal.leader;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.transport.JarSender;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.JarUpload;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An order that the leader itself sends to a node, waiting for the answer. */
final class LeaderOrder implements ConnectedNode.Waiting {

    private static final long LOOK_EVERY_MILLIS = 100;

    private final ConnectedNode node;
    private final CompletableFuture<PluginReport> answer = new CompletableFuture<>();
    private final Semaphore ready = new Semaphore(0);
    private final long id;

    private LeaderOrder(ConnectedNode node) throws StatusException {
        this.node = node;
        this.id = node.begin(this);
    }

    /**
     * Sends the order and returns the node's report.
     *
     * @param jar the jar that the order is about, or an empty path
     * @param bound how long the node may take to answer
     * @throws StatusException when there is no answer
     */
    static PluginReport give(ConnectedNode node, PluginOrder order, Path jar, Duration bound)
            throws StatusException, IOException, InterruptedException {
        LeaderOrder own = new LeaderOrder(node);
        try {
            own.send(order);
            if (!jar.toString().isEmpty()) {
                own.send(jar, order.getInstall().getUpload());
            }
            own.send(PluginOrder.newBuilder().setLast(true).build());
            return own.answer.get(bound.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e.getCause()).asException();
        } catch (TimeoutException e) {
            throw Status.DEADLINE_EXCEEDED
                    .withDescription("node " + node.nodeId() + " did not answer within " + bound.toSeconds() + " s")
                    .asException();
        } finally {
            node.drop(own.id); // no effect when the node has answered
        }
    }

    private void send(Path jar, JarUpload upload) throws IOException, InterruptedException {
        try (SeekableByteChannel file = Files.newByteChannel(jar)) {
            InputStream in = Channels.newInputStream(file.position(upload.getOffset()));
            while (file.position() < file.size() && !answer.isCompletedExceptionally()) {
                ByteString chunk = ByteString.copyFrom(in.readNBytes(JarSender.CHUNK));
                send(PluginOrder.newBuilder().setInstall(InstallPluginRequest.newBuilder().setChunk(chunk)).build());
                node.sentJar(upload.getDigest(), file.position(), file.size());
            }
        }
    }

    /** Sends a message as soon as the stream has room, unless the node has already answered. */
    private void send(PluginOrder part) throws InterruptedException {
        while (!node.isReady() && !answer.isDone()) {
            ready.tryAcquire(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (!answer.isDone()) {
            node.send(part.toBuilder().setId(id).build());
        }
    }

    @Override
    public void answered(PluginReport report) {
        answer.complete(report);
    }

    @Override
    public void ready() {
        ready.release();
    }

    @Override
    public void failed(Status why) {
        answer.completeExceptionally(why.asException());
    }
}
