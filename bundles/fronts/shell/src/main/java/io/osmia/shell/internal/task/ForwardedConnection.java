package io.osmia.shell.internal.task;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.transport.PacedSender;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.TaskExecsGrpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** One connection of {@code service forward}. Each direction has a thread, so a client that reads slowly holds up no other. */
final class ForwardedConnection implements ClientResponseObserver<ExecInput, ExecOutput> {

    private static final ExecOutput END = ExecOutput.newBuilder().setExitCode(0).build();

    /** Holds at most two, since the next message is only requested when one has been written. */
    private final BlockingQueue<ExecOutput> received = new LinkedBlockingQueue<>();
    private volatile Status status = Status.OK;
    private @Nullable PacedSender<ExecInput> input;

    private ForwardedConnection() {}

    static void carry(TaskExecsGrpc.TaskExecsStub stub, ExecStart start, SocketChannel client)
            throws InterruptedException {
        ForwardedConnection connection = new ForwardedConnection();
        ClientCallStreamObserver<ExecInput> call = (ClientCallStreamObserver<ExecInput>) stub.exec(connection);
        Thread.ofVirtual().name("osmia-forward-input").start(() -> connection.send(start, client));
        try {
            for (ExecOutput next = connection.received.take(); !next.equals(END); next = connection.received.take()) {
                next.getStdout().writeTo(Channels.newOutputStream(client));
                call.request(1);
            }
        } catch (IOException clientHasLeft) {
            connection.input().gone();
            call.cancel("the client has closed its connection", null);
            return;
        }
        if (!connection.status.isOk()) {
            throw connection.status.asRuntimeException();
        }
    }

    private void send(ExecStart start, SocketChannel client) {
        try {
            input().send(ExecInput.newBuilder().setStart(start).build());
            ByteBuffer piece = ByteBuffer.allocate(32 << 10);
            while (client.read(piece.clear()) >= 0) {
                input().send(ExecInput.newBuilder().setStdin(ByteString.copyFrom(piece.flip())).build());
            }
        } catch (IOException eitherSideHasEnded) {
            // The other direction reports a failed call.
        }
        input().complete();
    }

    private PacedSender<ExecInput> input() {
        return Objects.requireNonNull(input);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ExecInput> stream) {
        stream.disableAutoRequestWithInitial(1);
        input = new PacedSender<>(stream);
    }

    @Override
    public void onNext(ExecOutput output) {
        received.add(output);
    }

    @Override
    public void onError(Throwable cause) {
        status = Status.fromThrowable(cause);
        onCompleted();
    }

    @Override
    public void onCompleted() {
        input().gone();
        received.add(END);
    }
}
