package io.osmia.agent.internal.execs;

import io.osmia.agent.internal.probes.TaskPort;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A TCP connection to a task, in the place of a program. It ends when the task closes its side. */
final class PortSession implements TaskExec.Session {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private final SocketChannel socket;
    private final CountDownLatch ended = new CountDownLatch(1);

    private PortSession(SocketChannel socket) {
        this.socket = socket;
    }

    static PortSession open(TaskPort port) throws ExecutorException, InterruptedException {
        FutureTask<SocketChannel> connection = new FutureTask<>(port::open);
        Thread.ofPlatform().daemon().name("forward-connect").start(connection);
        try {
            return new PortSession(connection.get(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            throw ExecutorException
                    .permanent(e.getCause() instanceof ConnectException ? "the task does not listen on that port"
                            : String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        } catch (TimeoutException e) {
            throw ExecutorException
                    .temporary("the task has not accepted the connection within " + TIME_LIMIT.toSeconds() + " s");
        } finally {
            connection.cancel(true);
        }
    }

    @Override
    public OutputStream stdin() {
        return new FilterOutputStream(Channels.newOutputStream(socket)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                socket.shutdownOutput();
            }
        };
    }

    @Override
    public InputStream stdout() {
        return new FilterInputStream(Channels.newInputStream(socket)) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = -1;
                try {
                    count = in.read(bytes, offset, length);
                    return count;
                } finally {
                    if (count < 0) {
                        ended.countDown();
                    }
                }
            }
        };
    }

    @Override
    public InputStream stderr() {
        return InputStream.nullInputStream();
    }

    @Override
    public void resize(int columns, int rows) {
        // A connection has no terminal.
    }

    @Override
    public int await() throws InterruptedException {
        ended.await();
        return 0;
    }

    @Override
    public void close() {
        ended.countDown();
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
