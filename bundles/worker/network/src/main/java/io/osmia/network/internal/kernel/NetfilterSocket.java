package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/** A netlink socket to the packet filter of a namespace. The kernel answers within the system call, so no call waits. For one thread. */
final class NetfilterSocket implements AutoCloseable {

    /** Length of the headers of netlink and netfilter together. */
    static final int HEADER = 20;

    // Constants of linux/netlink.h and linux/netfilter/nf_tables.h.
    static final short ERROR = 2;
    private static final int AF_NETLINK = 16;
    private static final int NETLINK_NETFILTER = 12;
    private static final short REQUEST = 1;
    private static final short GET_CHAIN = 0xa04;
    private static final short GET_GENERATION = 0xa10;
    private static final short GENERATION_ID = 1;
    private static final short CHAIN_TABLE = 1;
    private static final short CHAIN_NAME = 3;

    private static final int BUFFER = 1 << 16;

    private final int socket;
    private final Arena arena;
    private final MemorySegment buffer;

    @SuppressWarnings("MustBeClosedChecker") // the arena is closed with the socket
    NetfilterSocket(String namespace) throws IOException, InterruptedException {
        socket = Namespaces.open(
                namespace, () -> Libc.SOCKET.call(AF_NETLINK, Libc.SOCK_RAW | Libc.CLOSE_ON_EXEC, NETLINK_NETFILTER));
        arena = Arena.ofConfined();
        buffer = arena.allocate(BUFFER);
    }

    boolean hasChain(String table, String chain) throws IOException {
        send(GET_CHAIN, REQUEST, attribute(CHAIN_TABLE, table), attribute(CHAIN_NAME, chain));
        return receive().getShort(Integer.BYTES) != ERROR;
    }

    OptionalInt generation() throws IOException {
        send(GET_GENERATION, REQUEST);
        ByteBuffer answer = receive();
        if (answer.getShort(Integer.BYTES) == ERROR || answer.getShort(HEADER + Short.BYTES) != GENERATION_ID) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(answer.order(ByteOrder.BIG_ENDIAN).getInt(HEADER + Integer.BYTES));
    }

    private static byte[] attribute(short type, String text) {
        int length = Integer.BYTES + text.length() + 1;
        return ByteBuffer.allocate(aligned(length)).order(ByteOrder.nativeOrder())
                .putShort((short) length).putShort(type).put(text.getBytes(StandardCharsets.US_ASCII)).array();
    }

    static int aligned(int length) {
        return (length + 3) & ~3;
    }

    void send(short type, short flags, byte[]... attributes) throws IOException {
        ByteBuffer message =
                bytes().putInt(0).putShort(type).putShort(flags).putLong(0).put(new byte[] {Libc.AF_INET, 0, 0, 0});
        for (byte[] attribute : attributes) {
            message.put(attribute);
        }
        message.putInt(0, message.position());
        Libc.SEND.call(socket, buffer, (long) message.position(), 0);
    }

    /** The next messages; valid until the next call. */
    ByteBuffer receive() throws IOException {
        return bytes().limit(Libc.RECV.call(socket, buffer, buffer.byteSize(), Libc.MSG_DONTWAIT));
    }

    private ByteBuffer bytes() {
        return buffer.asByteBuffer().order(ByteOrder.nativeOrder());
    }

    @Override
    public void close() throws IOException {
        arena.close();
        Libc.CLOSE.call(socket);
    }
}
