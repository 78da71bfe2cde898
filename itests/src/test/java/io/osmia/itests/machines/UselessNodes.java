package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;

/** Faults of a node that still sends heartbeats. */
final class UselessNodes {

    private UselessNodes() {}

    static void letContainerFillDisk(GuideCluster cluster, Machine machine) throws Exception {
        Machine other = cluster.beside(machine).getFirst();
        cluster.afterEvent(() -> machine
                .sh("osmia service rm greedy || true; docker ps -aq -f name=greedy | xargs -r docker rm -f"));
        other.sh("osmia service create --name greedy --stop-signal KILL --constraint node.hostname==" + machine
                + " nginx:alpine sh -c 'while :; do cat /dev/zero >>/filler; sleep 0.1; done 2>/dev/null'");
        cluster.awaitProblem(other, "disk-full", machine.name, "task greedy.1");
        Site.await("a leader", () -> GuideCluster.assertLeader(other));

        other.sh("osmia service rm greedy");
        Site.await("the end of the container", () -> assertThat(machine.sh("docker ps -aq -f name=greedy")).isEmpty());
        Site.await("the end of the problem", () -> assertThat(other.sh("osmia status")).doesNotContain("disk-full"));
    }

    static void makeDiskReadOnly(GuideCluster cluster, Machine machine) throws Exception {
        Machine other = cluster.beside(machine).getFirst();
        cluster.afterEvent(() -> other.sh("osmia service rm spread"));
        other.sh("osmia service create --name spread --replicas 3 --stop-signal KILL --wait nginx:alpine");
        machine.sh("mount --rbind -o ro /var/lib/osmia /var/lib/osmia");
        cluster.afterEvent(() -> machine.sh("umount --lazy /var/lib/osmia"));
        machine.sh("docker kill $(docker ps -q -f name=spread)");

        cluster.awaitProblem(other, "disk-unwritable", machine.name, "Read-only file system");
        Site.await("three tasks on the other machines",
                () -> assertThat(cluster.onAll("docker ps -q -f name=spread | sed \"s/.*/$(hostname)/\""))
                        .hasSize(3).doesNotContain(machine.name));
    }

    static void closePorts(GuideCluster cluster, Machine machine) throws Exception {
        Machine other = cluster.beside(machine).getFirst();
        cluster.afterEvent(() -> machine.sh("nft delete table inet provider"));
        machine.sh("""
                nft add table inet provider
                nft add chain inet provider in '{ type filter hook input priority -10; }'
                nft add rule inet provider in udp dport 51820 drop
                """);
        cluster.awaitProblem(other, "network-path-blocked", "node " + machine);
        Site.await("the condition", () -> assertThat(other.sh("osmia node inspect " + machine)).contains("cut-off"));

        cluster.afterEvent(() -> other.sh("osmia service rm migrate"));
        other.sh(
                "osmia service create --name migrate --mode replicated-job --replicas 6 --network shop_default --wait nginx:alpine true");
        assertThat(machine.sh("docker ps -aq -f name=migrate")).isEmpty();
    }
}
