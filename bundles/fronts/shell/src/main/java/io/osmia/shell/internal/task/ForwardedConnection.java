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

    private static final ExecOutput END = ExecOutput.getDefaultInstance();

    /** Holds at most two, since the next message is only requested when one has been written. */
    private final BlockingQueue<ExecOutput> received = new LinkedBlockingQueue<>();
    private volatile Status status = Status.ABORTED.withDescription("the call has ended early");
    private volatile boolean clientHasLeft;
    private @Nullable PacedSender<ExecInput> input;

    private ForwardedConnection() {}

    /** @throws IOException if the task has reset the connection */
    static void carry(TaskExecsGrpc.TaskExecsStub stub, ExecStart start, SocketChannel client)
            throws IOException, InterruptedException {
        ForwardedConnection connection = new ForwardedConnection();
        ClientCallStreamObserver<ExecInput> call = (ClientCallStreamObserver<ExecInput>) stub.exec(connection);
        Thread.ofVirtual().name("osmia-forward-input").start(() -> connection.send(start, client, call));
        ExecOutput last = connection.receive(client, call);
        if (connection.clientHasLeft) {
            return;
        }
        if (!last.hasExitCode()) {
            throw connection.status.asRuntimeException();
        }
        if (last.getExitCode() != 0) {
            throw new IOException("the task has reset it");
        }
    }

    /** Returns the first message without output. */
    private ExecOutput receive(SocketChannel client, ClientCallStreamObserver<ExecInput> call)
            throws InterruptedException {
        ExecOutput next = received.take();
        try {
            for (; next.hasStdout(); next = received.take()) {
                if (next.getStdout().isEmpty()) {
                    client.shutdownOutput();
                } else {
                    next.getStdout().writeTo(Channels.newOutputStream(client));
                }
                call.request(1);
            }
        } catch (IOException e) {
            cancel(call);
        }
        return next;
    }

    private void send(ExecStart start, SocketChannel client, ClientCallStreamObserver<ExecInput> call) {
        try {
            input().send(ExecInput.newBuilder().setStart(start).build());
            ByteBuffer piece = ByteBuffer.allocate(32 << 10);
            while (read(client, piece.clear(), call)) {
                input().send(ExecInput.newBuilder().setStdin(ByteString.copyFrom(piece.flip())).build());
            }
            input().complete();
        } catch (IOException callHasEnded) {
            // The other direction reports a failed call.
        }
    }

    /** Returns false at the end of the client's input. A reset cancels the call, which resets the task's connection. */
    private boolean read(SocketChannel client, ByteBuffer piece, ClientCallStreamObserver<ExecInput> call) {
        try {
            return client.read(piece) >= 0;
        } catch (IOException e) {
            cancel(call);
            return false;
        }
    }

    private void cancel(ClientCallStreamObserver<ExecInput> call) {
        clientHasLeft = true;
        input().gone();
        call.cancel("the client has closed its connection", null);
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
