package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.FeatureLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Things that happen to machines. After an event the test runs the repairs that it has registered, and waits for a whole cluster. */
enum Event {

    /** From the last release. It has machines of its own. */
    UPGRADE(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.deployReadmeExample();
            Machine leader = cluster.leader();
            cluster.onAll("echo 'enabled = true' >/etc/osmia/io.osmia.executor.process.cfg");
            leader.sh("osmia service create --name sleeper --mode global --wait osmia/host sleep 987654");
            String listProcesses = "pgrep -fx '(.*/)?sleep 987654'";
            MarkedPasswords passwords = new MarkedPasswords(cluster, leader);
            List<String> processes = cluster.onAll(listProcesses);
            // The upgrade adds a container that keeps volumes from being pruned.
            String listContainers = "docker ps --format '{{.ID}} {{.Names}}' | grep -v osmia-volumes-";
            List<String> containers = cluster.onAll(listContainers);
            cluster.laptop
                    .sh("osmia context set prod ssh://root@n1 ssh://admin@n2 ssh://root@n3; osmia context use prod");
            String output = cluster.laptop.sh(cluster.commands("Upgrade", 0));
            Site.progress(output);
            assertThat(output.lines().filter(line -> line.endsWith(": upgraded"))).hasSize(3)
                    .endsWith(leader + ": upgraded");
            assertThat(cluster.onAll("osmia cluster backup verify /var/lib/osmia/backups/before-upgrade-from-1.*"))
                    .allMatch(result -> result.endsWith("whole"));
            assertThat(cluster.laptop.sh("find . -name '*backup*'")).isEmpty();
            assertThat(cluster.laptop.sh("osmia node ls").lines().skip(2)).hasSize(3)
                    .allMatch(node -> node.contains(" " + FeatureLevel.RELEASE + "."));
            assertThat(cluster.laptop.sh(cluster.commands("Upgrade", 0))).contains("already up to date")
                    .doesNotContain("upgraded");
            cluster.awaitWhole();
            cluster.clients.assertNoRequestFailed(cluster.machines);
            assertThat(cluster.onAll(listProcesses)).hasSize(3).isEqualTo(processes);
            assertThat(cluster.onAll(listContainers)).isEqualTo(containers);
            // The step of the changelog.
            cluster.laptop.sh("osmia cluster update --wireguard");
            cluster.awaitWhole();
            passwords.assertNoneLeaks();
        }
    },

    /** Somebody looks for passwords on the disks and the wire, and for open ports. */
    SEARCH_FOR_LEAKS(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            new MarkedPasswords(cluster, machine).assertNoneLeaks();
            cluster.afterEvent(() -> machine.sh("osmia service rm forgotten"));
            assertThat(machine.sh("osmia service create --name forgotten -p 8099:80 --wait nginx:alpine 2>&1"))
                    .contains("ufw allow 8099/tcp");
            cluster.awaitProblem(machine, "port-closed", "forgotten", "8099/tcp");
            machine.sh("curl -fsS 127.0.0.1:8099");
            for (Machine each : cluster.machines) {
                assertThat(
                        cluster.site.sh("nmap -n -Pn -p- --min-rate 10000 --max-retries 1 --open " + each.publicAddress
                                + " | grep -o '^[0-9]*/tcp'").lines())
                        .as("open ports of %s", each)
                        .containsExactly("22/tcp", "80/tcp", "443/tcp", "5432/tcp", "8088/tcp");
            }
        }
    },

    /** The machine stands in for the runner, which has only the committed files and its token. */
    CI_JOB(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            String token = CiIssuer.issueToken(cluster.site);
            cluster.follow("A CI job");
            String committed = cluster.laptop.sh("tar -cz ca.pem stack.yml | base64 -w 0");
            machine.sh("mkdir job; cd job; echo %s | base64 -d | tar -xz; echo %s >id-token\n"
                    .formatted(committed, token) + cluster.commands("A CI job", 1));
            Site.await("the new version", () -> assertThat(cluster.onAll(
                    "docker ps -q -f name=shop_web -f health=healthy | xargs -I ID docker exec ID sh -c 'echo $VERSION'"))
                    .containsExactly("2", "2", "2"));
        }
    },

    /** Clients that the others leave out: with only IPv6, and with packets that the private network cannot carry. */
    VISITORS(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.clients.assertSiteAnswersOnIpv6(machine);
            cluster.clients.assertLargeQueryPasses(machine);
            assertThat(machine.sh("ufw status")).contains("Status: active");
        }
    },
    /** Nothing changes for three times as long as the firewall between the machines remembers a connection. Then the leader is lost. */
    QUIET_SPELL(Target.LEADER) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            Site.throughout(Duration.ofSeconds(90), () -> assertThat(cluster.clients.failures()).isZero());
            cluster.clients.assertNoRequestFailed(cluster.machines);
            assertThat(cluster.site.sh("conntrack -L -p tcp --dport 4243")).as("the firewall's table")
                    .contains("ESTABLISHED");
            for (Machine each : cluster.machines) {
                each.sh("timeout 10 osmia node update --label-add quiet=over " + each);
            }
            KILL.happen(cluster, machine);
        }
    },

    KILL(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.switchOff();
            cluster.afterEvent(machine::boot);
            cluster.awaitServiceWithout(machine, "node-down", "is down");
            cluster.uploads.ifPresent(uploads -> uploads.awaitCache(cluster.beside(machine)));
        }
    },

    REBOOT(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("rm -f /mnt/stopped; systemctl reboot");
            machine.awaitOff();
            machine.boot();
            cluster.awaitWhole();
            machine.sh("test -e /mnt/stopped; osmia service rebalance --wait shop_web");
            cluster.awaitWhole();
            cluster.clients.assertNoRequestFailed(cluster.beside(machine));
            cluster.clients.assertSiteAnswersOnIpv6(machine);
        }
    },

    /** The command outlasts the reboot of the manager that it calls. */
    REBOOT_ROUND(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            assertThat(cluster.laptop.sh("osmia node reboot --all --plan || [ $? = 6 ]"))
                    .containsPattern(cluster.withDatabase() + " +data_db");
            Machine leader = cluster.leader();
            cluster.laptop.sh("(osmia node reboot --all && echo succeeded) >round.log 2>&1 &");
            assertThat(RebootWatch.bootEachOnce(cluster.machines)).endsWith(leader);
            Site.await("the end of the command",
                    () -> assertThat(cluster.laptop.sh("cat round.log")).endsWith("succeeded"));
            Site.progress(cluster.laptop.sh("cat round.log"));
            cluster.awaitWhole();
            Site.await("the balance",
                    () -> assertThat(cluster.onAll("docker ps -q -f name=shop_web -f health=healthy | wc -l"))
                            .containsOnly("1"));
            for (Machine each : cluster.machines) {
                RebootWatch.assertOneOutage(each, cluster.clients.answers(each));
            }
            assertThat(cluster.hasAlerted("node-down|quorum|manager-|tasks-|route-|reboot")).as("an alert").isFalse();
        }
    },

    STOP_ENGINE(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.afterEvent(() -> machine.sh("systemctl start %1$s.socket %1$s".formatted(machine.engine.id)));
            machine.sh("systemctl stop %1$s.socket %1$s".formatted(machine.engine.id));
            cluster.awaitServiceWithout(machine, "engine-down", "engine");
            // Podman's containers outlive its service, and Docker's are replaced.
            List<Machine> serving = machine.engine == Engine.PODMAN ? cluster.machines : cluster.beside(machine);
            Site.await("three tasks of the site", () -> {
                long tasks = 0;
                for (Machine each : serving) {
                    tasks += each.sh("docker ps -q -f name=shop_web -f health=healthy").lines().count();
                }
                assertThat(tasks).isEqualTo(3);
            });
            assertThat(machine.sh("journalctl -b -u osmia -p warning")).contains("engine is unavailable")
                    .doesNotContain(" INFO ");
        }
    },

    FILL_DISK(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.afterEvent(() -> machine.sh("rm /var/filler"));
            machine.sh(FILL);
            cluster.awaitServiceWithout(machine, "disk-full", "no new tasks");
            machine.sh("systemctl stop osmia\n" + FILL + "systemctl start --no-block osmia");
            Site.await("a start on the full disk",
                    () -> machine.sh("[ $(systemctl show -P NRestarts osmia) -gt 0 ] || ss -ltn | grep :4242"));
        }
    },

    CONTAINER_FILLS_DISK(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            UselessNodes.letContainerFillDisk(cluster, machine);
        }
    },

    READ_ONLY_DISK(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            UselessNodes.makeDiskReadOnly(cluster, machine);
        }
    },

    CLOSED_PORTS(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            UselessNodes.closePorts(cluster, machine);
        }
    },

    BARE_MACHINE(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            NewMachines.addWithDocker(cluster);
        }
    },

    BARE_MACHINE_WITH_PODMAN(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            NewMachines.addWithPodman(cluster);
        }
    },

    /** Replaces the files as dpkg would, with those of the test's Java. The machine's certificates stay. */
    UPDATE_JAVA(Target.ANY) {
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

    RESTART_ENGINE(Target.DOCKER) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("rm -f /mnt/stopped; systemctl restart docker; test -e /mnt/stopped");
            Site.await("a task in place of the one that ended with 0", () -> machine.sh("docker ps | grep slow_stop"));
        }
    },

    FREEZE_ENGINE(Target.DOCKER) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            String containers = machine.sh("docker ps -q; systemctl kill --kill-whom=main --signal=STOP docker");
            cluster.afterEvent(() -> machine.sh("systemctl kill --kill-whom=main --signal=CONT docker"));
            cluster.awaitServiceWithout(machine, "engine-down", "engine");
            Site.await("an alert", () -> assertThat(cluster.hasAlerted(machine + ".*engine")).isTrue());
            assertThat(machine.sh("osmia node doctor || true")).containsPattern("engine +PROBLEM");
            cluster.repair();
            cluster.awaitWhole();
            assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    /** The package's restart takes longer than a new leader waits for heartbeats. */
    SLOW_RESTART(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            String containers = machine.sh("docker ps -q");
            machine.sh("""
                    printf '[Service]\\nExecStartPre=sleep 40\\n' | systemctl edit --runtime --stdin osmia
                    dpkg-reconfigure osmia
                    systemctl revert osmia
                    """);
            cluster.awaitWhole();
            assertThat(machine.sh("docker ps -q")).isEqualTo(containers);
            cluster.clients.assertNoRequestFailed(cluster.machines);
        }
    },

    /** Its stack file has the guide's order start-first, which must not put two servers on one volume. */
    UPDATE_DATABASE(Target.DATABASE) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("VERSION=2 osmia stack deploy -c /media/data.yml data");
            List<Instant> starts = times(cluster, "running", "StartedAt");
            assertThat(starts).as("the start of the new server").hasSize(1);
            assertThat(times(cluster, "exited", "FinishedAt")).as("the ends of the former servers").isNotEmpty()
                    .allMatch(starts.getFirst()::isAfter, "before " + starts.getFirst());
        }

        private static List<Instant> times(GuideCluster cluster, String status, String field) throws Exception {
            List<Instant> times = new ArrayList<>();
            for (Machine each : cluster.machines) {
                each.sh("""
                        docker ps -aq -f label=com.docker.swarm.service.name=data_db -f status=%s |
                            xargs -r docker inspect -f '{{json .State.%s}}' | tr -d '"'
                        """.formatted(status, field)).lines().map(Instant::parse).forEach(times::add);
            }
            return times;
        }
    },

    /** The task runs most of the time. */
    CRASH_LOOP(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            machine.sh("osmia service create --name leaky nginx:alpine sh -c 'sleep 30; exit 1'");
            cluster.afterEvent(() -> machine.sh("osmia service rm leaky"));
            Site.await("an alert", () -> assertThat(cluster.hasAlerted("tasks-failing of service leaky")).isTrue());
            cluster.repair();
            // The shell ignores the stop signal, and the next event may compare the lists of containers.
            for (Machine each : cluster.machines) {
                Site.await("the end of the task", () -> assertThat(each.sh("docker ps -q -f name=leaky")).isEmpty());
            }
        }
    },

    RELEASE_SPINS(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            BadReleases.spin(cluster, machine);
        }
    },

    RELEASE_EATS_MEMORY(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            BadReleases.eatMemory(cluster, machine);
        }
    },

    RELEASE_SATURATES_DISK(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            BadReleases.saturateDisk(cluster, machine);
        }
    },

    ATOMIC_RELEASES(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            AtomicReleases releases = new AtomicReleases(cluster);
            releases.failDuringMigration();
            releases.rebootDuringObservation();
        }
    },

    FREEZE_DISK(Target.LEADER) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            PartialFaults.freezeDisk(cluster, machine);
        }
    },

    NODE_GETS_SIGTERM(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            PartialFaults.terminateNode(cluster, machine);
        }
    },

    NODE_CANNOT_START(Target.ANY) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            PartialFaults.preventStart(cluster, machine);
        }
    },

    /** It comes last. */
    ALL_OFF(Target.ALL) {
        @Override
        void happen(GuideCluster cluster, Machine machine) throws Exception {
            cluster.powerCycle(machine);
        }
    };

    private static final String FILL = "fallocate -l 4G /var/filler || cat /dev/zero >>/var/filler || true\n";

    /** The machine to which an event happens, and which {@code status} has to name if requests fail. */
    enum Target {
        /** The seed chooses it. */
        ANY,
        /** Any of those with Docker. */
        DOCKER,
        LEADER,
        /** The one that runs the database. */
        DATABASE,
        /** All at once. The event gets any of them for its commands. */
        ALL
    }

    final Target target;

    Event(Target target) {
        this.target = target;
    }

    abstract void happen(GuideCluster cluster, Machine machine) throws Exception;
}
