package io.osmia.network.internal.kernel;

import io.osmia.os.CFunction;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** A netlink socket to the interfaces and routes of a namespace. The constants have the names of rtnetlink(7). */
final class RouteSocket extends NetlinkSocket {

    private static final int NETLINK_ROUTE = 0;
    private static final int NLM_F_REPLACE = 0x100;
    private static final int NLM_F_EXCL = 0x200;
    private static final int NLM_F_CREATE = 0x400;
    private static final int NLA_F_NESTED = 0x8000;
    private static final byte AF_UNSPEC = 0;
    private static final byte AF_BRIDGE = 7;

    private static final int RTM_NEWLINK = 16;
    private static final int RTM_DELLINK = 17;
    private static final int RTM_GETLINK = 18;
    private static final int RTM_SETLINK = 19;
    private static final int IFF_UP = 1;
    private static final int IFLA_ADDRESS = 1;
    private static final int IFLA_IFNAME = 3;
    private static final int IFLA_MTU = 4;
    private static final int IFLA_MASTER = 10;
    private static final int IFLA_PROTINFO = 12;
    private static final int IFLA_LINKINFO = 18;
    private static final int IFLA_NET_NS_FD = 28;
    private static final int IFLA_INFO_KIND = 1;
    private static final int IFLA_INFO_DATA = 2;
    private static final int VETH_INFO_PEER = 1;
    private static final int IFLA_BRPORT_LEARNING = 8;
    private static final int IFLA_BRPORT_UNICAST_FLOOD = 9;
    private static final int IFLA_BRPORT_MCAST_FLOOD = 27;

    private static final int RTM_NEWADDR = 20;
    private static final int IFA_LOCAL = 2;

    private static final int RTM_NEWROUTE = 24;
    private static final byte RT_TABLE_MAIN = (byte) 254;
    private static final byte RTPROT_BOOT = 3;
    private static final byte RTN_UNICAST = 1;
    private static final int RTA_GATEWAY = 5;

    private static final int RTM_NEWNEIGH = 28;
    private static final short NUD_NOARP = 0x40;
    private static final byte NTF_MASTER = 4;
    private static final int NDA_LLADDR = 2;

    private final String namespace;

    RouteSocket(String namespace) throws IOException, InterruptedException {
        super(namespace, NETLINK_ROUTE);
        this.namespace = namespace;
    }

    /** @param peerNamespace a file descriptor of the namespace for the other end, which stays down */
    void addVeth(SwitchPort port, String bridge, int peerNamespace) throws IOException {
        byte[] mtu = attribute(IFLA_MTU, port.mtu());
        byte[] peer = attribute(VETH_INFO_PEER, link(AF_UNSPEC, 0, 0), attribute(IFLA_IFNAME, port.peer()), mtu,
                attribute(IFLA_ADDRESS, mac(port)), attribute(IFLA_NET_NS_FD, peerNamespace));
        change("add the veth interface " + port.name(), RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL,
                link(AF_UNSPEC, 0, IFF_UP), attribute(IFLA_IFNAME, port.name()), mtu,
                attribute(IFLA_MASTER, index(bridge)),
                attribute(IFLA_LINKINFO, attribute(IFLA_INFO_KIND, "veth"), attribute(IFLA_INFO_DATA, peer)));
    }

    void deleteIfPresent(String name) throws IOException {
        write(RTM_DELLINK, ACKNOWLEDGED_REQUEST, link(AF_UNSPEC, 0, 0), attribute(IFLA_IFNAME, name));
        receive();
    }

    /** Lets the port get the frames for its hardware address, and no others. */
    void makeStatic(SwitchPort port) throws IOException {
        int index = index(port.name());
        byte[] off = {0};
        change("turn learning off for " + port.name(), RTM_SETLINK, 0, link(AF_BRIDGE, index, 0),
                attribute(IFLA_PROTINFO | NLA_F_NESTED, attribute(IFLA_BRPORT_LEARNING, off),
                        attribute(IFLA_BRPORT_UNICAST_FLOOD, off), attribute(IFLA_BRPORT_MCAST_FLOOD, off)));
        byte[] ndmsg = struct(12).put(0, AF_BRIDGE).putInt(4, index).putShort(8, NUD_NOARP).put(10, NTF_MASTER).array();
        change("add the bridge entry for " + port.name(), RTM_NEWNEIGH, NLM_F_CREATE | NLM_F_REPLACE, ndmsg,
                attribute(NDA_LLADDR, mac(port)));
    }

    void addAddress(String name, String address, int bits) throws IOException {
        byte[] ifaddrmsg = struct(8).put(0, Libc.AF_INET).put(1, (byte) bits).putInt(4, index(name)).array();
        change("add the address " + address, RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE, ifaddrmsg,
                attribute(IFA_LOCAL, Inet4Address.ofLiteral(address).getAddress()));
    }

    void setUp(String name) throws IOException {
        change("set " + name + " up", RTM_SETLINK, 0, link(AF_UNSPEC, 0, IFF_UP), attribute(IFLA_IFNAME, name));
    }

    boolean isUp(String name) throws IOException {
        write(RTM_GETLINK, REQUEST, link(AF_UNSPEC, 0, 0), attribute(IFLA_IFNAME, name));
        ByteBuffer answer = receive();
        return !isError(answer) && (answer.getInt(NETLINK_HEADER + 8) & IFF_UP) != 0;
    }

    void setDefaultRoute(String gateway) throws IOException {
        byte[] rtmsg =
                struct(12).put(0, Libc.AF_INET).put(4, RT_TABLE_MAIN).put(5, RTPROT_BOOT).put(7, RTN_UNICAST).array();
        change("add the default route via " + gateway, RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE, rtmsg,
                attribute(RTA_GATEWAY, Inet4Address.ofLiteral(gateway).getAddress()));
    }

    private int index(String name) throws IOException {
        write(RTM_GETLINK, REQUEST, link(AF_UNSPEC, 0, 0), attribute(IFLA_IFNAME, name));
        return answer("find the interface " + name).getInt(NETLINK_HEADER + 4);
    }

    /** A {@code struct ifinfomsg} that turns these flags on. With the index 0, the kernel goes by the name. */
    private static byte[] link(byte family, int index, int flags) {
        return struct(16).put(0, family).putInt(4, index).putInt(8, flags).putInt(12, flags).array();
    }

    private static byte[] mac(SwitchPort port) {
        return HexFormat.ofDelimiter(":").parseHex(KernelNames.mac(port.address()));
    }

    private void change(String what, int type, int flags, byte[] header, byte[]... attributes) throws IOException {
        write(type, ACKNOWLEDGED_REQUEST | flags, header, attributes);
        answer(what);
    }

    /** An acknowledgement is an error with the number 0. */
    private ByteBuffer answer(String what) throws IOException {
        ByteBuffer answer = receive();
        int errno = isError(answer) ? -answer.getInt(NETLINK_HEADER) : 0;
        if (errno != 0) {
            throw new IOException("cannot " + what + " in namespace " + namespace + ": " + CFunction.describe(errno));
        }
        return answer;
    }
}
