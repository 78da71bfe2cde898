package io.osmia.network.internal.relay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One direction of a TCP connection. Bytes pass through a pipe, so those of a slow reader wait in the kernel. For one thread. */
final class Transfer {

    private static final int MOST_BYTES = 1 << 18;
    private static final int SPARE_PIPES = 16;

    /** Empty pipes. A transfer only has a pipe while bytes wait in it. */
    private static final Deque<Pipe> SPARE = new ArrayDeque<>();

    /** Fits into any empty pipe. */
    private static final ByteBuffer PAGE = ByteBuffer.allocateDirect(4096);

    private final SocketChannel from;
    private final SocketChannel to;
    private @Nullable Pipe pipe;
    private int waiting;
    private boolean ended;

    Transfer(SocketChannel from, SocketChannel to) {
        this.from = from;
        this.to = to;
    }

    void beginWith(String header) throws IOException {
        waiting = pipe().sink().write(StandardCharsets.US_ASCII.encode(header));
    }

    private Pipe pipe() throws IOException {
        if (pipe == null) {
            pipe = SPARE.isEmpty() ? Pipe.open() : SPARE.pop();
        }
        return pipe;
    }

    /** Moves some bytes, without waiting. */
    void advance() throws IOException {
        if (waiting == 0 && !ended) {
            waiting = read(pipe().sink());
        }
        if (waiting > 0) {
            waiting -= SystemCalls.splice(SystemCalls.descriptor(pipe().source()), SystemCalls.descriptor(to), waiting);
        }
        if (waiting == 0) {
            releasePipe();
        }
    }

    private int read(Pipe.SinkChannel sink) throws IOException {
        int moved = SystemCalls.splice(SystemCalls.descriptor(from), SystemCalls.descriptor(sink), MOST_BYTES);
        if (moved > 0) {
            return moved;
        }
        // splice also stops at urgent data. Only a read passes them, and tells them from the end.
        if (from.read(PAGE.clear()) < 0) {
            ended = true;
            to.shutdownOutput();
        }
        return sink.write(PAGE.flip());
    }

    int readInterest() {
        return waiting == 0 && !ended ? SelectionKey.OP_READ : 0;
    }

    int writeInterest() {
        return waiting > 0 ? SelectionKey.OP_WRITE : 0;
    }

    boolean hasEnded() {
        return ended;
    }

    /** A pipe with bytes is closed, since another visitor must not get them. */
    void releasePipe() {
        Pipe released = pipe;
        pipe = null;
        if (released != null && waiting == 0 && SPARE.size() < SPARE_PIPES) {
            SPARE.push(released);
        } else if (released != null) {
            SystemCalls.close(released.sink());
            SystemCalls.close(released.source());
        }
    }
}
