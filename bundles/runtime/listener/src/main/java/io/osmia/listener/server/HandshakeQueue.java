package io.osmia.listener.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets an event loop begin one TLS handshake at a time, and serve its other connections in between. Otherwise thousands of returning
 * workers would delay each other, and all heartbeats, beyond their timeouts. In a long queue the newest connection goes first,
 * since the clients of the oldest ones are about to give up. Only the thread of the loop uses a queue.
 */
final class HandshakeQueue {

    /** The JDK's limit for one message of a handshake. */
    private static final int LARGEST_GREETING = 32 << 10;

    /** The last connection of such a queue waits for about a second. */
    static final int SHORT = 64;

    private final EventLoop loop;
    private final SequencedSet<Waiting> waiting = new LinkedHashSet<>();
    private boolean busy;

    HandshakeQueue(EventLoop loop) {
        this.loop = loop;
    }

    /** A handler that keeps the first bytes of a connection until its turn. A silent connection takes no turn. */
    ChannelHandler newHandler() {
        return new Waiting();
    }

    private void next() {
        busy = !waiting.isEmpty();
        if (waiting.size() > SHORT) {
            long begun = System.nanoTime();
            waiting.removeLast().proceed();
            // The rest of this handshake and the client's first calls need at least as much time.
            loop.schedule(this::next, System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        } else if (busy) {
            waiting.removeFirst().proceed();
            // Unlike execute, this lets the loop read its connections first.
            loop.schedule(this::next, 1, TimeUnit.NANOSECONDS);
        }
    }

    private final class Waiting extends ByteToMessageDecoder {

        private @Nullable ChannelHandlerContext context;

        @Override
        protected void decode(ChannelHandlerContext own, ByteBuf in, List<Object> out) {
            context = own;
            waiting.add(this);
            if (in.readableBytes() > LARGEST_GREETING) {
                own.close();
            } else if (!busy) {
                busy = true;
                loop.execute(HandshakeQueue.this::next);
            }
        }

        @Override
        protected void decodeLast(ChannelHandlerContext own, ByteBuf in, List<Object> out) {
            waiting.remove(this);
        }

        void proceed() {
            if (context != null && !context.isRemoved()) {
                context.pipeline().remove(this); // removal passes on the bytes that were read
            }
        }
    }
}
