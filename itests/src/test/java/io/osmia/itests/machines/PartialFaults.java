package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults of one part of a machine, while the rest of it works. */
final class PartialFaults {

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
}
