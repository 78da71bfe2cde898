package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Things that happen to machines. An event removes its fault before it returns; the test then waits for a whole cluster. */
enum Event {

    /** From the last release. It comes first, since the other events need this build. The leader is last, as upgrades.md advises. */
    UPGRADE(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            Machine founder = cluster.machines.getFirst();
            founder.sh(cluster.commands("Upgrade", 0) + "rm before-upgrade.backup");
            // upgrades.md has this step for nodes of level 4, which cannot ask for time.
            founder.sh("osmia cluster update --heartbeat-period 40s");
            String containers = machine.sh("docker ps -q");
            machine.sh("ln -sf /media/osmia.deb .\n"
                    + cluster.commands("Upgrade", 1));
            machine.awaitTraining();
            machine.sh("osmia cluster update --heartbeat-period 5s");
            cluster.awaitWhole();
            assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    KILL(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.kill();
            machine.awaitOff();
            cluster.awaitServiceWithout(machine, "node-down", "is down");
            machine.boot();
        }
    },

    REBOOT(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("rm -f /mnt/stopped\n" + cluster.commands("Reboots and system updates", 0));
            machine.awaitOff();
            machine.boot();
            machine.sh("test -e /mnt/stopped\n" + cluster.commands("Reboots and system updates", 1));
            cluster.awaitWhole();
            cluster.clients.assertNoRequestFailed(cluster.beside(machine));
        }
    },

    STOP_ENGINE(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("systemctl stop docker.socket docker");
            cluster.awaitServiceWithout(machine, "engine-down", "engine");
            Site.await("the replacement of the site's tasks", () -> {
                long tasks = 0;
                for (Machine other : cluster.beside(machine)) {
                    tasks += other.sh("docker ps -q -f name=shop_web -f health=healthy").lines().count();
                }
                assertThat(tasks).isEqualTo(3);
            });
            assertThat(machine.sh("journalctl -b -u osmia -p warning")).contains("engine is unavailable")
                    .doesNotContain(" INFO ");
            machine.sh("systemctl start docker");
        }
    },

    FILL_DISK(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh(FILL);
            cluster.awaitServiceWithout(machine, "disk-full", "no new tasks");
            machine.sh("systemctl stop osmia\n" + FILL + "systemctl start osmia");
            Site.await("a start on the full disk",
                    () -> machine.sh("[ $(systemctl show -P NRestarts osmia) -gt 0 ] || ss -ltn | grep :4242"));
            machine.sh("rm /var/filler");
        }
    },

    /** Replaces the files as dpkg would, with those of the test's Java. The machine's certificates stay. */
    UPDATE_JAVA(true) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("""
                    home=$(OSMIA_PRINT_JAVA=1 osmia)
                    if cmp $home/release /media/java/release; then echo "run the test with another Java than Debian 13's"; exit 1; fi
                    rsync -rlp --exclude security --exclude src.zip /media/java/bin /media/java/lib /media/java/release $home
                    osmia service create --name after-java --network shop_default --constraint node.hostname==$(hostname) --wait nginx:alpine
                    osmia service rm after-java
                    """);
            assertThat(machine.sh("osmia node doctor || true")).contains("systemctl restart osmia");
            machine.sh("dpkg-trigger --no-await /usr/lib/jvm; dpkg --triggers-only --pending");
            machine.awaitTraining();
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    RESTART_ENGINE(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("rm -f /mnt/stopped; systemctl restart docker; test -e /mnt/stopped");
            Site.await("a task in place of the one that ended with 0", () -> machine.sh("docker ps | grep slow_stop"));
        }
    },

    FREEZE_ENGINE(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            String containers = machine.sh("docker ps -q; systemctl kill --kill-whom=main --signal=STOP docker");
            cluster.awaitServiceWithout(machine, "engine-down", "engine");
            Site.await("an alert", () -> assertThat(cluster.hasAlerted(machine + ".*engine")).isTrue());
            assertThat(machine.sh("osmia node doctor || true")).containsPattern("engine +PROBLEM");
            machine.sh("systemctl kill --kill-whom=main --signal=CONT docker");
            cluster.awaitWhole();
            assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    /** The package's restart takes longer than a new leader waits for heartbeats. */
    SLOW_RESTART(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            String containers = machine.sh("docker ps -q");
            machine.sh("""
                    printf '[Service]\\nExecStartPre=sleep 40\\n' | systemctl edit --runtime --stdin osmia
                    dpkg-reconfigure osmia
                    systemctl revert osmia
                    """ + cluster.commands("Upgrade", 1));
            cluster.awaitWhole();
            assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    /** Its stack file has the guide's order start-first, which must not put two servers on one volume. */
    UPDATE_DATABASE(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("VERSION=2 osmia stack deploy -c /media/data.yml --wait data");
            List<Instant> times = new ArrayList<>();
            for (Machine each : cluster.machines) {
                each.sh("""
                        docker ps -aq -f ancestor=postgres |
                            xargs -r docker inspect -f '{{if .State.Running}}{{.State.StartedAt}}{{else}}{{.State.FinishedAt}}{{end}}'
                        """).lines().map(Instant::parse).forEach(times::add);
            }
            assertThat(times).as("the start of the new server, and the ends of the former ones").hasSizeGreaterThan(1)
                    .startsWith(Collections.max(times));
        }
    },

    /** The task runs most of the time. */
    CRASH_LOOP(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("osmia service create --name leaky nginx:alpine sh -c 'sleep 30; exit 1'");
            Site.await("an alert", () -> assertThat(cluster.hasAlerted("tasks-failing of service leaky")).isTrue());
            machine.sh("osmia service rm leaky");
            // The shell ignores the stop signal, and the next event may compare the lists of containers.
            for (Machine each : cluster.machines) {
                Site.await("the end of the task", () -> assertThat(each.sh("docker ps -q -f name=leaky")).isEmpty());
            }
        }
    },

    FAILOVER(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.follow("Try a failover");
        }
    },

    /** It comes last. */
    ALL_OFF(false) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            for (Machine each : cluster.machines) {
                each.kill();
            }
            cluster.machines.forEach(Machine::awaitOff);
            machine.boot();
            for (Machine other : cluster.beside(machine)) {
                other.boot();
            }
        }
    };

    private static final String FILL = "fallocate -l 4G /var/filler || cat /dev/zero >>/var/filler || true\n";

    /** Whether it happens to each machine in turn, or only once. */
    final boolean onEach;

    Event(boolean onEach) {
        this.onEach = onEach;
    }

    abstract void happen(GuideCluster cluster, Machine machine) throws Exception;
}
