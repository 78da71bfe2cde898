package io.osmia.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
import java.util.function.Consumer;

/**
 * Takes the input of a connection from the memory budget. It stands before the decoder, to count the input that this holds back: a
 * head that is not complete. After a refusal the connection takes no more input.
 */
final class InputMemory extends ChannelInboundHandlerAdapter {

    /** Bytes of heap for a byte of the request line or the headers: short headers and JSON in the query become objects. */
    private static final int HEAD_BYTE = 24;

    private final MemoryShare share;
    private final Consumer<MemoryRefusal> onRefusal;
    private final MemoryLease waiting;
    /** For the longest head so far, because the decoder keeps its buffer. */
    private final MemoryLease head;

    // all below: only used by the event loop
    private long decoded;
    private long undecoded;
    private boolean refused;

    InputMemory(MemoryShare share, Consumer<MemoryRefusal> onRefusal) {
        this.share = share;
        this.onRefusal = onRefusal;
        this.waiting = newLease();
        this.head = newLease();
    }

    /** A lease in the share of this connection's client. */
    MemoryLease newLease() {
        return MemoryBudget.PROCESS.lease(share);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object input) {
        ByteBuf bytes = (ByteBuf) input;
        if (refused) {
            bytes.release();
            return;
        }
        int length = bytes.readableBytes();
        decoded = 0;
        context.fireChannelRead(bytes);
        undecoded = decoded > 0 ? Math.max(0, length - decoded) : undecoded + length;
        reserve(head, head.missing(HEAD_BYTE * undecoded));
    }

    /** Counts a decoded part until it is {@link #taken}; false if there is no room for it. */
    boolean admit(Inbound.Part part) {
        decoded += part.length();
        return reserve(head, part instanceof Inbound.Head ? head.missing(size(part)) : 0)
                && reserve(waiting, size(part));
    }

    void taken(Inbound.Part part) {
        waiting.release(size(part));
    }

    private static long size(Inbound.Part part) {
        return part instanceof Inbound.Head ? HEAD_BYTE * part.length() : part.length();
    }

    private boolean reserve(MemoryLease lease, long bytes) {
        if (!refused) {
            try {
                lease.add(bytes);
            } catch (MemoryRefusal refusal) {
                refused = true;
                onRefusal.accept(refusal);
            }
        }
        return !refused;
    }

    /** Returns the memory, at the end of the connection. */
    void release() {
        waiting.close();
        head.close();
    }
}
