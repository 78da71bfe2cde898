package io.osmia.network.internal.kernel;

import io.osmia.model.Subnet;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The kernel's connection tracking, by netlink. The program {@code conntrack} is missing on most machines, and cannot select flows
 * by a list of targets. The kernel answers each request within the system call, so no call waits. Thread-safe.
 */
public final class Conntrack implements Flows {

    // Constants of linux/netlink.h and linux/netfilter/nfnetlink_conntrack.h.
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int NETLINK_NETFILTER = 12;
    private static final int MSG_DONTWAIT = 0x40;
    private static final byte AF_INET = 2;
    private static final short ERROR = 2;
    private static final short DONE = 3;
    private static final short GET = 0x101;
    private static final short DELETE = 0x102;
    private static final short DUMP = 0x301;
    private static final short ACKNOWLEDGE = 0x5;
    private static final int TYPE_BITS = 0x3fff;
    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int ADDRESSES = 1;
    private static final int PORTS = 2;
    private static final int SOURCE_ADDRESS = 1;
    private static final int DESTINATION_ADDRESS = 2;
    private static final int PROTOCOL = 1;
    private static final int SOURCE_PORT = 2;
    private static final int DESTINATION_PORT = 3;

    /** Length of the headers of netlink and netfilter together. */
    private static final int HEADER = 20;

    private static final int BUFFER = 1 << 16;

    @Override
    public void remove(String namespace, Predicate<Flow> stale) throws IOException, InterruptedException {
        int socket = Namespaces.open(
                namespace, () -> Libc.SOCKET.call(AF_NETLINK, SOCK_RAW | Libc.CLOSE_ON_EXEC, NETLINK_NETFILTER));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(BUFFER);
            for (byte[] flow : find(socket, buffer, stale)) {
                send(socket, buffer, DELETE, ACKNOWLEDGE, flow);
                receive(socket, buffer); // an error means that the flow has ended meanwhile
            }
        } finally {
            Libc.CLOSE.call(socket);
        }
    }

    /** Returns the netlink attributes of each stale flow, in the form that a delete request takes. */
    private static List<byte[]> find(int socket, MemorySegment buffer, Predicate<Flow> stale) throws IOException {
        List<byte[]> found = new ArrayList<>();
        send(socket, buffer, GET, DUMP, new byte[0]);
        while (true) {
            ByteBuffer messages = receive(socket, buffer);
            for (int at = 0; at < messages.limit(); at += aligned(messages.getInt(at))) {
                short type = messages.getShort(at + Integer.BYTES);
                if (type == DONE) {
                    return found;
                }
                if (type == ERROR) {
                    throw new IOException("the kernel does not list flows; load its module nf_conntrack_netlink");
                }
                ByteBuffer attributes = slice(messages, at + HEADER, messages.getInt(at) - HEADER);
                if (stale.test(flow(attributes))) {
                    byte[] copy = new byte[attributes.limit()];
                    attributes.get(copy);
                    found.add(copy);
                }
            }
        }
    }

    private static Flow flow(ByteBuffer attributes) {
        String protocol = switch ((int) number(attributes, ORIGINAL, PORTS, PROTOCOL)) {
            case 6 -> "tcp";
            case 17 -> "udp";
            case 132 -> "sctp";
            default -> "";
        };
        return new Flow(
                protocol,
                Subnet.text(number(attributes, ORIGINAL, ADDRESSES, DESTINATION_ADDRESS)),
                (int) number(attributes, ORIGINAL, PORTS, DESTINATION_PORT),
                Subnet.text(number(attributes, REPLY, ADDRESSES, SOURCE_ADDRESS)),
                (int) number(attributes, REPLY, PORTS, SOURCE_PORT));
    }

    /** The value of a nested attribute, which is in network byte order; 0 when it is missing. */
    private static long number(ByteBuffer attributes, int... path) {
        ByteBuffer value = attributes;
        for (int type : path) {
            value = attribute(value, type);
        }
        long number = 0;
        for (int i = 0; i < value.limit(); i++) {
            number = number << Byte.SIZE | Byte.toUnsignedInt(value.get(i));
        }
        return number;
    }

    private static ByteBuffer attribute(ByteBuffer attributes, int type) {
        for (int at = 0; at < attributes.limit(); at += aligned(attributes.getShort(at))) {
            if ((attributes.getShort(at + Short.BYTES) & TYPE_BITS) == type) {
                return slice(attributes, at + Integer.BYTES, attributes.getShort(at) - Integer.BYTES);
            }
        }
        return ByteBuffer.allocate(0);
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }

    private static ByteBuffer slice(ByteBuffer all, int from, int length) {
        return all.slice(from, length).order(ByteOrder.nativeOrder());
    }

    private static void send(int socket, MemorySegment buffer, short type, short flags, byte[] attributes)
            throws IOException {
        int length = HEADER + attributes.length;
        slice(buffer.asByteBuffer(), 0, length)
                .putInt(length).putShort(type).putShort(flags).putLong(0)
                .put(new byte[] {AF_INET, 0, 0, 0})
                .put(attributes);
        Libc.SEND.call(socket, buffer, (long) length, 0);
    }

    private static ByteBuffer receive(int socket, MemorySegment buffer) throws IOException {
        return slice(buffer.asByteBuffer(), 0, Libc.RECV.call(socket, buffer, buffer.byteSize(), MSG_DONTWAIT));
    }
}
