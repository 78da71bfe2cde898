package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/** A netlink socket to the packet filter of a namespace. */
final class NetfilterSocket extends NetlinkSocket {

    /** Length of the headers of netlink and netfilter together. */
    static final int HEADER = NETLINK_HEADER + 4;

    // Constants of linux/netlink.h, linux/netfilter/nf_tables.h and linux/netfilter/nfnetlink_conntrack.h.
    private static final int NETLINK_NETFILTER = 12;
    private static final short GET_CHAIN = 0xa04;
    private static final short GET_GENERATION = 0xa10;
    private static final short GENERATION_ID = 1;
    private static final short CHAIN_TABLE = 1;
    private static final short CHAIN_NAME = 3;
    private static final short GET_FLOW_STATISTICS = 0x105;
    private static final short FLOW_COUNT = 1;

    NetfilterSocket(String namespace) throws IOException, InterruptedException {
        super(namespace, NETLINK_NETFILTER);
    }

    boolean hasChain(String table, String chain) throws IOException {
        send(GET_CHAIN, REQUEST, attribute(CHAIN_TABLE, table), attribute(CHAIN_NAME, chain));
        return !isError(receive());
    }

    OptionalInt generation() throws IOException {
        return number(GET_GENERATION, GENERATION_ID);
    }

    boolean mayHaveFlows() throws IOException {
        return !number(GET_FLOW_STATISTICS, FLOW_COUNT).equals(OptionalInt.of(0));
    }

    /** Returns the first attribute of the answer, if it has the expected type. */
    private OptionalInt number(short request, short attribute) throws IOException {
        send(request, REQUEST);
        ByteBuffer answer = receive();
        if (isError(answer) || answer.getShort(HEADER + Short.BYTES) != attribute) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(answer.order(ByteOrder.BIG_ENDIAN).getInt(HEADER + Integer.BYTES));
    }

    void send(short type, short flags, byte[]... attributes) throws IOException {
        write(type, flags, new byte[] {Libc.AF_INET, 0, 0, 0}, attributes);
    }
}
