package io.osmia.shell.internal.task;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.transport.PacedSender;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import java.io.PrintStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The client's end of {@code task exec}: prints the program's output, and waits for its exit code. */
final class RunningProgram implements ClientResponseObserver<ExecInput, ExecOutput> {

    /** The exit code after SIGPIPE, used when the output pipe is closed. */
    private static final int UNREAD = 128 + 13;

    private final PrintStream out;
    private final PrintStream err;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private @Nullable PacedSender<ExecInput> input;

    RunningProgram(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** The program's input; available once the call has started. */
    PacedSender<ExecInput> input() {
        return Objects.requireNonNull(input);
    }

    /** Waits until the program ends, or the output pipe is closed. */
    int exitCode() throws InterruptedException {
        try {
            return exit.get();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e.getCause()).asRuntimeException();
        }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ExecInput> stream) {
        input = new PacedSender<>(stream);
    }

    @Override
    public void onNext(ExecOutput output) {
        show(out, output.getStdout());
        show(err, output.getStderr());
        if (output.hasExitCode()) {
            exit.complete(output.getExitCode());
        }
    }

    private void show(PrintStream stream, ByteString data) {
        if (!data.isEmpty()) {
            stream.writeBytes(data.toByteArray());
            if (stream.checkError()) { // checkError also flushes
                exit.complete(UNREAD);
            }
        }
    }

    @Override
    public void onError(Throwable cause) {
        input().gone();
        exit.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {
        input().gone();
        exit.completeExceptionally(
                Status.INTERNAL.withDescription("the node did not report how the program ended").asException());
    }
}
