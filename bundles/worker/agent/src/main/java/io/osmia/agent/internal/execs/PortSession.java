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
import java.net.StandardSocketOptions;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A TCP connection to a task, in the place of a program. One that ends early is reset, so that the task takes no half upload for a whole one. */
final class PortSession implements TaskExec.Session {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private final SocketChannel socket;
    /** Counts the directions that have to end. */
    private final CountDownLatch ended;
    private final boolean halfClose;
    private volatile boolean broken;

    private PortSession(SocketChannel socket, boolean halfClose) {
        this.socket = socket;
        this.halfClose = halfClose;
        this.ended = new CountDownLatch(halfClose ? 2 : 1);
    }

    /** @param halfClose whether the input continues after the task has closed its side */
    static PortSession open(TaskPort port, boolean halfClose) throws ExecutorException, InterruptedException {
        // The connection is reset unless close() finds it complete, so also when this process ends.
        FutureTask<SocketChannel> connection =
                new FutureTask<>(() -> port.open().setOption(StandardSocketOptions.SO_LINGER, 0));
        Thread.ofPlatform().daemon().name("forward-connect").start(connection);
        try {
            return new PortSession(connection.get(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS), halfClose);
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
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    broke();
                    throw e;
                }
            }

            @Override
            public void close() throws IOException {
                try {
                    socket.shutdownOutput();
                } finally {
                    if (halfClose) {
                        ended.countDown();
                    }
                }
            }
        };
    }

    @Override
    public InputStream stdout() {
        return new FilterInputStream(Channels.newInputStream(socket)) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    int count = in.read(bytes, offset, length);
                    if (count < 0) {
                        ended.countDown();
                    }
                    return count;
                } catch (IOException e) {
                    broke();
                    throw e;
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
        return broken ? 1 : 0;
    }

    private void broke() {
        broken = true;
        ended.countDown();
        ended.countDown();
    }

    @Override
    public void close() {
        try (socket) {
            if (ended.getCount() > 0) {
                broke();
            } else if (!broken) {
                socket.setOption(StandardSocketOptions.SO_LINGER, -1);
            }
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
