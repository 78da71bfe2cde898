package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerLinksTest {

    private static String socket(String local, String peer, int pid, String figures) {
        return "0      0      %s   %s  users:((\"java\",pid=%d,fd=9))\n\t cubic rto:204 rtt:40.2/7.5 %s\n"
                .formatted(local, peer, pid, figures);
    }

    @Test
    void theNodesConnectionsToOtherMachinesAreAddedUpAndTheWorstComesFirst() {
        String sockets = socket("[::ffff:10.0.5.1]:4242", "[::ffff:10.0.5.2]:50000", 7,
                "data_segs_out:150 bytes_retrans:900 retrans:1/3 minrtt:150.3")
                + socket("10.0.5.1:50001", "10.0.5.2:4243", 7, "data_segs_out:50 retrans:0/1 minrtt:152")
                + socket("[fe80::1]%eth0:4242", "[fe80::3]:50002", 7, "data_segs_out:10 minrtt:0.21")
                + socket("10.0.5.1:50003", "10.0.5.2:22", 70, "data_segs_out:999 minrtt:1")
                + socket("10.0.5.1:50004", "10.0.9.9:443", 7, "data_segs_out:999 minrtt:1")
                + socket("127.0.0.1:4242", "127.0.0.1:50005", 7, "data_segs_out:999 minrtt:1");

        assertThat(PeerLinks.describe(sockets, 7, List.of(4242, 4243), Set.of(InetAddress.ofLiteral("10.0.5.2"))))
                .containsExactly(
                        "10.0.5.2: round trip 150.3 ms, 2.0 % of 200 packets resent",
                        "fe80:0:0:0:0:0:0:3: round trip 0.2 ms, 0.0 % of 10 packets resent");
    }
}
