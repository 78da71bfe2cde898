package io.osmia.itests.network;

import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Networks on three machines with a typical setup: a LAN in 10.x, a firewall that denies by default, dnsmasq, and a
 * container engine with its own rules. The first has Docker, the second Docker with iptables-legacy, the third Podman.
 */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("engine")
class NetworkIT {

    static final int MACHINES = 3;

    /** More addresses than fit into one DNS packet. */
    static final int MANY = 120;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static PrivateDocker docker;
    private static PrivateDocker workerDocker;
    private static PrivatePodman podman;

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("iptables-legacy", "iptables");
        Wanted.command("wg", "wireguard-tools");
        cluster = new HostCluster(dir, MACHINES);
        Hosts hosts = cluster.hosts();
        hosts.dnsmasq(hosts.client(), "--local=/#/", "--host-record=printer.lan.test,10.0.9.9",
                "$(seq -f --host-record=many.lan.test,10.0.8.%g " + MANY + ")");
        hosts.useLegacyIptables(2);
        for (int host = 1; host <= MACHINES; host++) {
            hosts.harden(host);
            cluster.with(host, "io.osmia.network.cfg",
                    "drain.timeout = 120\nwireguard.port = " + (51_820 + host / 3) + "\n");
        }
        docker = docker(1);
        workerDocker = docker(2);
        podman = cluster.own(PrivatePodman.startOn(hosts.node(3)));
        cluster.with(3, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\n")
                .withoutWireGuard().start(JoinTokens::getWorker);
        // A node that a test stops or freezes must not become DOWN, however slow the machine is.
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
    }

    private static PrivateDocker docker(int host) throws Exception {
        PrivateDocker engine = cluster.own(PrivateDocker.startOn(cluster.hosts().node(host)));
        cluster.with(host, "io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n");
        return engine;
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Nested
    class Machines extends MachineCases {
        Machines() {
            super(cluster);
        }
    }

    @Nested
    class Names extends NameCases {
        Names() {
            super(cluster);
        }
    }

    @Nested
    class Ports extends PortCases {
        Ports() {
            super(cluster);
        }
    }

    @Nested
    class Separation extends SeparationCases {
        Separation() {
            super(cluster);
        }
    }

    @Nested
    class Changes extends ChangeCases {
        Changes() {
            super(cluster);
        }
    }

    @Nested
    class OutdatedTasks extends OutdatedTaskCases {
        OutdatedTasks() {
            super(cluster, docker.image());
        }
    }

    @Nested
    class Containers extends ContainerCases {
        Containers() {
            super(cluster, docker, workerDocker, podman);
        }
    }

    @Nested
    class Probes extends ProbeCases {
        Probes() {
            super(cluster, docker.image());
        }
    }

    @Nested
    @LongTest
    class ProxyExample extends ProxyExampleCase {
        ProxyExample() {
            super(cluster, new Images(docker, dir.resolve("images")));
        }
    }
}
