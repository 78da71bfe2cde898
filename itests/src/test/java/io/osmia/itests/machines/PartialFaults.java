package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;

/** Faults of one part of a machine, while the rest of it works. */
final class PartialFaults {

    /** Longer than three heartbeats, and than the pauses between a node's attempts to get a session. */
    private static final Duration WATCH = Duration.ofSeconds(20);

    private PartialFaults() {}

    static void freezeDisk(GuideCluster cluster, Machine leader) throws Exception {
        Machine other = cluster.beside(leader).getFirst();
        String running = "docker ps -q -f label=com.docker.swarm.service.name=slow_stop";
        String killed = other.sh(running);
        leader.disk("freeze");
        cluster.afterEvent(() -> leader.disk("thaw"));
        other.sh("docker kill " + killed);
        Site.await("a new task on " + other, Outage.PATIENCE,
                () -> assertThat(other.sh(running)).isNotEmpty().doesNotContain(killed));
        GuideCluster.assertLeader(other);
        cluster.awaitProblem(other, "disk-stalled", leader.name);
    }

    static void cloneWorker(GuideCluster cluster, Machine original) throws Exception {
        demote(cluster, original);
        startClone(cluster, original, 4);
    }

    static void cloneManager(GuideCluster cluster, Machine original) throws Exception {
        startClone(cluster, original, 5);
    }

    private static void startClone(GuideCluster cluster, Machine original, int number) throws Exception {
        Machine other = cluster.beside(original).getFirst();
        String containers = original.sh("docker ps -q");
        Machine clone = new Machine(cluster.site, number, original.engine);
        cluster.afterEvent(clone::switchOff);
        // Podman keeps its events on the disk, so the clone has the earlier ones of the original.
        String copied = original.sh("date -Iseconds");
        clone.bootAsCopyOf(original);
        cluster.awaitProblem(other, "node-cloned", original.name, original.address, clone.address);
        Site.throughout(WATCH, () -> GuideCluster.assertLeader(other));
        assertThat(clone.sh("docker events --since " + copied + " --until $(date -Iseconds) -f event=start"))
                .as("starts on the clone")
                .isEmpty();
        assertThat(original.sh("docker ps -q")).isEqualTo(containers);
        cluster.clients.assertNoRequestFailed(cluster.machines);
        cluster.clients.assertNoWriteFailed();
    }

    static void blockVxlan(GuideCluster cluster, Machine machine) throws Exception {
        Machine peer = cluster.beside(machine).getLast();
        drop(cluster, machine, "ip saddr " + peer.address + " udp dport 4789");
        drop(cluster, peer, "ip saddr " + machine.address + " udp dport 4789");
        cluster.awaitProblem(cluster.beside(machine).getFirst(), "network-path-blocked", machine.name, peer.name,
                "4789");
    }

    static void blockRaft(GuideCluster cluster, Machine machine) throws Exception {
        Machine other = cluster.beside(machine).getFirst();
        demote(cluster, machine);
        drop(cluster, machine, "tcp dport 4243");
        other.sh("osmia node promote " + machine);
        cluster.awaitProblem(other, "manager-not-in-raft", machine.name);
        GuideCluster.assertLeader(other);
        cluster.clients.assertNoRequestFailed(cluster.machines);
    }

    /** Nothing can replace the database, so it keeps its traffic while its node is DOWN. */
    static void killNode(GuideCluster cluster, Machine machine) throws Exception {
        String database = machine.sh(GuideCluster.DATABASE);
        cluster.afterEvent(() -> machine.sh("systemctl revert osmia; systemctl start osmia"));
        machine.sh("""
                printf '[Service]\\nRestart=no\\nRestartForceExitStatus=\\n' | systemctl edit --runtime --stdin osmia
                systemctl kill --kill-whom=main --signal=KILL osmia
                """);
        cluster.awaitProblem(cluster.beside(machine).getFirst(), "node-down", machine.name);
        Site.throughout(WATCH, () -> {
            for (Machine each : cluster.machines) {
                cluster.clients.assertDatabaseWritesThrough(each);
            }
        });
        cluster.repair();
        cluster.awaitWhole();
        assertThat(machine.sh(GuideCluster.DATABASE)).isEqualTo(database);
        cluster.clients.assertNoWriteFailed();
    }

    static void terminateNode(GuideCluster cluster, Machine machine) throws Exception {
        String containers = machine.sh("docker ps -q");
        String mainProcess = "systemctl show -P MainPID osmia";
        String former = machine.sh(mainProcess);
        assertThat(former).isNotEqualTo("0");
        cluster.afterEvent(() -> machine.sh("systemctl start osmia"));
        machine.sh("kill -TERM " + former);
        Site.await("a new process", Outage.PATIENCE, () -> assertThat(machine.sh(mainProcess)).isNotIn("0", former));
        cluster.awaitWhole();
        assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
        cluster.clients.assertNoRequestFailed(cluster.machines);
    }

    /** The state directory seems to be that of a later version, as after a downgrade. */
    static void preventStart(GuideCluster cluster, Machine machine) throws Exception {
        machine.sh("cp /var/lib/osmia/format .; sed -i -E 's/[0-9]+/99/' /var/lib/osmia/format");
        cluster.afterEvent(() -> machine.sh("cp format /var/lib/osmia; systemctl restart osmia"));
        machine.sh("if systemctl restart osmia; then echo 'systemctl reports success'; exit 1; fi");
    }

    /** The machine is a worker until the end of the event. */
    private static void demote(GuideCluster cluster, Machine machine) throws Exception {
        Machine other = cluster.beside(machine).getFirst();
        cluster.afterEvent(() -> Site.await("the promotion",
                () -> other.sh("osmia node promote " + machine + " 2>err || grep 'already a manager' err")));
        other.sh("osmia node demote " + machine);
        Site.await("the demotion", () -> {
            machine.sh(
                    "openssl x509 -noout -subject -in /var/lib/osmia/certificates/swarm-node.crt | grep swarm-worker");
            assertThat(machine.sh("ss -ltn")).doesNotContain(":4243");
            GuideCluster.assertLeader(other);
        });
    }

    /** The machine's firewall drops these incoming packets until the end of the event. */
    private static void drop(GuideCluster cluster, Machine machine, String packets) throws Exception {
        machine.sh(
                "nft 'table inet fault { chain in { type filter hook input priority -10; " + packets + " drop; }; }'");
        cluster.afterEvent(() -> machine.sh("nft delete table inet fault"));
    }
}
