package io.osmia.network.internal.kernel;

import static io.osmia.network.internal.kernel.NetfilterSocket.HEADER;
import static io.osmia.network.internal.kernel.NetlinkSocket.ACKNOWLEDGED_REQUEST;
import static io.osmia.network.internal.kernel.NetlinkSocket.ERROR;
import static io.osmia.network.internal.kernel.NetlinkSocket.aligned;
import io.osmia.model.Subnet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The kernel's connection tracking, by netlink. The program {@code conntrack} is missing on most machines, and cannot select flows
 * by a list of targets. Thread-safe.
 */
public final class Conntrack implements Flows {

    // Constants of linux/netlink.h and linux/netfilter/nfnetlink_conntrack.h.
    private static final short DONE = 3;
    private static final short GET = 0x101;
    private static final short DELETE = 0x102;
    private static final short DUMP = 0x301;
    private static final int TYPE_BITS = 0x3fff;
    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int PROTOCOL_INFO = 4;
    private static final int TCP_INFO = 1;
    private static final int TCP_STATE = 1;
    private static final int ESTABLISHED = 3;
    private static final int ADDRESSES = 1;
    private static final int PORTS = 2;
    private static final int SOURCE_ADDRESS = 1;
    private static final int DESTINATION_ADDRESS = 2;
    private static final int PROTOCOL = 1;
    private static final int SOURCE_PORT = 2;
    private static final int DESTINATION_PORT = 3;

    @Override
    public void remove(String namespace, Predicate<Flow> stale) throws IOException, InterruptedException {
        delete(namespace, stale);
    }

    /** As {@link #remove}, and resets both ends of each TCP connection, even if they are idle. */
    public void reset(String namespace, Predicate<Flow> stale) throws IOException, InterruptedException {
        List<ByteBuffer> open = delete(namespace, stale).stream()
                .map(flow -> ByteBuffer.wrap(flow).order(ByteOrder.nativeOrder()))
                .filter(flow -> number(flow, PROTOCOL_INFO, TCP_INFO, TCP_STATE) == ESTABLISHED).toList();
        if (!open.isEmpty()) {
            try (TcpResets resets = new TcpResets(namespace)) {
                for (ByteBuffer flow : open) {
                    resets.resetClient(end(flow, ORIGINAL));
                    resets.resetServer(end(flow, REPLY));
                }
            }
        }
    }

    private static TcpResets.End end(ByteBuffer flow, int direction) {
        return new TcpResets.End(
                (int) number(flow, direction, ADDRESSES, SOURCE_ADDRESS),
                (short) number(flow, direction, PORTS, SOURCE_PORT),
                (int) number(flow, direction, ADDRESSES, DESTINATION_ADDRESS),
                (short) number(flow, direction, PORTS, DESTINATION_PORT));
    }

    private static List<byte[]> delete(String namespace, Predicate<Flow> stale)
            throws IOException, InterruptedException {
        try (NetfilterSocket socket = new NetfilterSocket(namespace)) {
            // For a list, the kernel walks the table of all namespaces.
            List<byte[]> found = socket.mayHaveFlows() ? find(socket, stale) : List.of();
            for (byte[] flow : found) {
                socket.send(DELETE, ACKNOWLEDGED_REQUEST, flow);
                socket.receive(); // an error means that the flow has ended meanwhile
            }
            return found;
        }
    }

    /** Returns the netlink attributes of each stale flow, in the form that a delete request takes. */
    private static List<byte[]> find(NetfilterSocket socket, Predicate<Flow> stale) throws IOException {
        List<byte[]> found = new ArrayList<>();
        socket.send(GET, DUMP);
        while (true) {
            ByteBuffer messages = socket.receive();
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

    private static ByteBuffer slice(ByteBuffer all, int from, int length) {
        return all.slice(from, length).order(ByteOrder.nativeOrder());
    }
}
