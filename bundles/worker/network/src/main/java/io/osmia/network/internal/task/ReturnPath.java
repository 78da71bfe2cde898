package io.osmia.network.internal.task;

import io.osmia.model.Subnet;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Machine;
import java.io.IOException;
import java.util.List;

/**
 * Routes the replies of a task with preserve-source ports back through the node that forwarded the request, since only
 * that node has the connection's translation. The source MAC of the first packet identifies the node, and is stored as
 * the connection's mark.
 *
 * <p>The kernel may still track an earlier connection from the same client port through another node. So a new TCP socket inherits
 * the mark of its SYN, and its SYN-ACK corrects the connection's mark. The SYN itself must not, as the earlier connection may be open.
 */
public final class ReturnPath {

    /**
     * Base of the connection marks. The low 16 bits of a node's address are added; they are unique in the ingress
     * network.
     */
    private static final int MARK = 0x10000;

    private ReturnPath() {}

    private static String mark(String node) {
        return "0x" + Integer.toHexString(MARK | (int) (Subnet.address(node).orElseThrow() & 0xFFFF));
    }

    /** The rules in the namespace of the task, whose first interface is in the ingress network. */
    public static String rules(List<String> nodes) {
        StringBuilder senders = new StringBuilder();
        for (String node : nodes) {
            senders.append(senders.isEmpty() ? "" : ", ").append(KernelNames.mac(node)).append(" : ")
                    .append(mark(node));
        }
        return """
                table ip osm_back
                delete table ip osm_back
                table ip osm_back {
                  chain c_in { type filter hook prerouting priority -150;
                    iifname "eth0" ct state new ct mark set ether saddr map { %1$s }
                    iifname "eth0" tcp flags & (syn | ack) == syn meta mark set ether saddr map { %1$s }
                  }
                  chain c_out { type route hook output priority -150;
                    tcp flags & (syn | ack) == (syn | ack) meta mark 0x10000-0x1ffff ct mark set meta mark
                    ct direction reply ct mark >= 0x10000 meta mark set ct mark
                  }
                }
                """
                .formatted(senders);
    }

    /** Installs the return routes and rules in the task's namespace. Idempotent. */
    public static void keep(Machine machine, String task, List<String> nodes) throws IOException, InterruptedException {
        Machine inside = machine.in(KernelNames.task(task));
        inside.set("ipv4/conf/all/rp_filter=0", "ipv4/conf/eth0/rp_filter=0", "ipv4/tcp_fwmark_accept=1");
        String present = inside.run("ip", "rule", "show");
        StringBuilder routes = new StringBuilder();
        for (String node : nodes) {
            String mark = mark(node);
            int table = Integer.decode(mark);
            routes.append("route replace default via ").append(node).append(" dev eth0 table ").append(table)
                    .append('\n');
            if (!present.contains("fwmark " + mark + " ")) {
                routes.append("rule add fwmark ").append(mark).append(" lookup ").append(table).append('\n');
            }
        }
        inside.batch("ip", routes);
        inside.run(rules(nodes), List.of("nft", "-f", "-"));
    }
}
