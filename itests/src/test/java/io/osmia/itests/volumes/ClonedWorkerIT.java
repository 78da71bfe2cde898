package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The third machine becomes a snapshot of the second, which has a database. */
@LongTest
@ExtendWith(NodeLogs.class)
class ClonedWorkerIT {

    /** Confirms each connection with the number of the row that it has added. */
    private static final String DATABASE = "exec nc -ll -p 5432 -e sh -c 'echo row >> /data/rows; wc -l < /data/rows'";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private VolumeHosts hosts;
    private HostCluster cluster;
    private int rows;

    @AfterEach
    void end() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void theDatabaseStaysOnTheOriginalAndLosesNoRow() throws Exception {
        hosts = new VolumeHosts(dir, 3, 0);
        cluster = hosts.start();
        Node original = cluster.on(2);
        Node clone = cluster.on(3);
        clone.terminate();
        hosts.osmia("node rm --force n3");
        hosts.create("db", "--volume db:/data --volume-policy stay --publish 5432:5432 --constraint node.role==worker",
                DATABASE);
        Task task = hosts.task("db");
        write();

        snapshot();
        long sessionsOfClone = HostCluster.sessions(clone);
        long sessions = HostCluster.sessions(original);
        clone.launch();
        writeUntil("the problem begins", () -> status().contains("node-cloned"));
        assertThat(status()).contains("The node is n2 at 10.0.5.2", "n3 at 10.0.5.3");
        assertThat(HostCluster.sessions(original)).isEqualTo(sessions);

        // A new leader hears only the clone, until the node is DOWN.
        original.kill();
        restart(cluster.on(1));
        await("the problem offers the takeover", () -> status().contains("osmia.successor=10.0.5.3"));
        restart(original);
        write();
        assertThat(HostCluster.sessions(clone)).isEqualTo(sessionsOfClone);
        assertThat(hosts.engine(3).get("/containers/json?all=1").strip()).isEqualTo("[]");

        clone.kill();
        writeUntil("the problem ends", () -> !status().contains("node-cloned"));

        original.kill();
        cluster.hosts().sh(2,
                "ip addr flush dev eth0; ip addr add 10.0.5.22/16 dev eth0; ip route add default via 10.0.0.2");
        restart(original);
        assertThat(hosts.osmia("node inspect " + task.getNodeId())).contains("10.0.5.22");
        write();
        assertThat(status()).doesNotContain("node-cloned");
    }

    private void snapshot() throws Exception {
        cluster.hosts().sh(3,
                "cd " + dir + "; rm -r n3/certificates n3/worker; cp -a n2/certificates n2/worker n2/state.json n3");
        hosts.engine(3).post("/volumes/create", "{\"Name\": \"db\"}");
        hosts.in(3, "db", "echo '" + hosts.in(2, "db", "cat rows") + "' > rows");
    }

    private static void restart(Node node) throws Exception {
        node.kill();
        long sessions = HostCluster.sessions(node);
        node.launch();
        await("the node is back", () -> HostCluster.sessions(node) > sessions);
    }

    private String status() {
        return cluster.manager().cli("status").out();
    }

    private void writeUntil(String what, BooleanSupplier condition) {
        Awaitility.await(what).atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).until(() -> {
            write();
            return condition.getAsBoolean();
        });
    }

    /** A database with older data would repeat a number. */
    private void write() {
        int row = Integer.parseInt(Awaitility.await("a confirmed row").atMost(Node.SOON)
                .until(() -> cluster.hosts().ask(cluster.hosts().client(), "10.0.5.1:5432").strip(),
                        answer -> answer.matches("\\d+")));
        assertThat(row).isGreaterThan(rows);
        rows = row;
    }
}
