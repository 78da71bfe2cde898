package io.osmia.shell.internal.plugin;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TransferMeter;
import io.osmia.text.FileErrors;
import io.osmia.transport.JarSender;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A streaming call that sends several messages with flow control, and usually gets one answer. */
final class Upload<Q, A> implements ClientResponseObserver<Q, A> {

    private static final long GREATEST = 64L << 20;
    private static final long LOOK_EVERY_MILLIS = 100;
    private static final long ON_ITS_WAY_MILLIS = 500;

    private final CompletableFuture<A> answer = new CompletableFuture<>();
    /** Completes when the call ends, even without an answer. */
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();
    private final Consumer<A> progress;
    private final Semaphore ready = new Semaphore(0);
    private @Nullable ClientCallStreamObserver<Q> call;
    private @Nullable A last; // gRPC calls an observer from one thread at a time

    Upload() {
        this(any -> {});
    }

    /** @param progress receives each answer of a call that has several */
    Upload(Consumer<A> progress) {
        this.progress = progress;
    }

    /** Returns the jar if it exists and is within the size limit. */
    static Path checked(Path jar) {
        try {
            if (Files.size(jar) > GREATEST) {
                throw Failure.refused(jar + " is larger than " + (GREATEST >> 20) + " MiB");
            }
            return jar;
        } catch (IOException e) {
            throw unreadable(jar, e);
        }
    }

    static Failure unreadable(Path jar, IOException e) {
        return Failure.refused(FileErrors.text(jar, e));
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> started) {
        call = started;
        started.setOnReadyHandler(ready::release);
    }

    private ClientCallStreamObserver<Q> call() {
        ClientCallStreamObserver<Q> started = call;
        if (started == null) {
            throw new IllegalStateException("the call was not made");
        }
        return started;
    }

    /** Sends a message, unless the call has ended. */
    void send(Q message) {
        try {
            while (!call().isReady() && !answer.isDone()) {
                ready.tryAcquire(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            call().cancel("interrupted", e);
        }
        if (!answer.isDone()) {
            call().onNext(message);
        }
    }

    /** Makes the calls of one upload, as {@link JarSender#send} does. */
    static <T> T resuming(Path jar, JarSender.Call<T> call, JarSender.Query query) {
        try {
            return JarSender.send(jar, call, query);
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException();
        } catch (IOException e) {
            throw unreadable(jar, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.refused("interrupted");
        }
    }

    /** Sends the file in chunks, from the offset on. */
    void send(NodeConnection session, Path jar, long offset, Function<ByteString, Q> piece) {
        TransferMeter meter = new TransferMeter(session, jar.toString());
        try (SeekableByteChannel file = Files.newByteChannel(jar)) {
            InputStream in = Channels.newInputStream(file.position(offset));
            byte[] chunk = in.readNBytes(JarSender.CHUNK);
            while (chunk.length > 0 && !answer.isDone()) {
                send(piece.apply(ByteString.copyFrom(chunk)));
                meter.show(file.position(), file.size());
                chunk = in.readNBytes(JarSender.CHUNK);
            }
        } catch (IOException e) {
            call().cancel("the jar cannot be read", e);
            throw unreadable(jar, e);
        }
    }

    /** Closes the sending side, and returns the future answer. */
    CompletableFuture<A> end() {
        if (!answer.isDone()) {
            call().onCompleted();
        }
        return answer;
    }

    /** Waits until the server ends the call. More messages can be sent meanwhile. */
    void await() throws InterruptedException {
        try {
            over.get();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e.getCause()).asRuntimeException();
        }
    }

    /** Sends a last message, and waits briefly so that it leaves before this process ends. */
    void endWith(Q last) {
        try {
            send(last);
            end().get(ON_ITS_WAY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // the server is still busy, or gone
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the answer; throws the status of a failed call. */
    static <A> A join(CompletableFuture<A> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw Status.fromThrowable(e.getCause()).asRuntimeException();
        }
    }

    @Override
    public void onNext(A given) {
        last = given;
        progress.accept(given);
    }

    @Override
    public void onError(Throwable cause) {
        answer.completeExceptionally(cause);
        over.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {
        A given = last;
        if (given == null) {
            answer.completeExceptionally(Status.INTERNAL.withDescription("the node did not answer").asException());
        } else {
            answer.complete(given);
        }
        over.complete(true);
    }
}
