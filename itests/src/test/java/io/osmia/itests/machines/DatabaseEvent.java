package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Things that happen to the database, in this order. Each begins with a whole cluster. */
enum DatabaseEvent {

    UPDATE {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            assertReplacesAllMembers(cluster, () -> cluster.first.sh(CHANGE));
        }
    },

    JOINS {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.clients.pgbench.assertThreeJoinsRunAtOnce();
        }
    },

    /** Another stack connects by the names of the roles. */
    CLIENT_STACK {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.first.sh("""
                    mkdir shop; cd shop
                    echo '%s' >compose.yaml
                    cat >compose.override.yaml <<END
                    services:
                      web:
                        image: !reset null
                        build: ../database
                        init: true
                        command: sleep infinity
                        environment: {PGPASSWORD: "$(cat ../database/password)"}
                    END
                    osmia stack up
                    """.formatted(DatabaseCluster.GUIDE.yaml("Connect")));
            String isReplica = "osmia task exec shop_web.1 psql -At -c 'select pg_is_in_recovery()'";
            assertThat(cluster.first.sh(isReplica)).isEqualTo("f");
            assertThat(cluster.first.sh(isReplica + " -h replica.db_pg")).isEqualTo("t");
            cluster.first.sh("osmia stack rm shop");
        }
    },

    /** Of the primary's machine. */
    DRAIN {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            String node = cluster.primary().name;
            cluster.clients.assertPlanned(1, () -> {
                cluster.first.sh(DatabaseCluster.GUIDE.commands("Updates and reboots", 0).replace("n2", node));
                assertThat(cluster.containers(MEMBERS)).hasSize(4);
                cluster.clients.awaitRow();
                cluster.first.sh(DatabaseCluster.GUIDE.commands("Updates and reboots", 1).replace("n2", node));
                cluster.heal();
            });
        }
    },

    /** All machines ask for a reboot, and the window is open. */
    REBOOTS {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.clients.assertPlanned(cluster.machines.size(), new UnattendedReboots(cluster)::play);
        }
    },

    BACKUP {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.clients.assertPlanned(0, () -> cluster.run("Backups", 0));
        }
    },

    RESTORE {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.clients.withoutWriter(() -> {
                cluster.run("Backups", 0);
                cluster.clients.query("delete from numbers");
                cluster.first.sh("osmia task exec db_dump.1 truncate -s 1 /data/dump.sql");
                cluster.run("Backups", 1);
            });
        }
    },

    /** A backup works. A drain and an update wait, and the update goes on when the machine is back. */
    MAINTENANCE_WITH_ONE_OFF {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            Machine lost = cluster.loseReplica();
            assertReplacesAllMembers(cluster, () -> {
                List<String> survivors = cluster.containers(MEMBERS);
                cluster.first.sh(
                        "osmia volume backup $(osmia volume local | awk '/^db_dump/ && $3 != \"%s\" { print $1; exit }')"
                                .formatted(lost));
                Machine drained = cluster.primary();
                cluster.first.sh("osmia node drain " + drained);
                assertKept(cluster, survivors, Duration.ofSeconds(15));
                cluster.first.sh("osmia node activate " + drained + "\n" + CHANGE + " --detach");
                assertKept(cluster, survivors, Duration.ofSeconds(20));
                lost.boot();
            });
        }
    },

    /** Of the primary's machine, which also leads Osmia. */
    POWER_CUT {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            Machine primary = cluster.primary();
            primary.sh("osmia status | grep 'leader %1$s' || osmia cluster leader %1$s".formatted(primary));
            cluster.heal();
            assertThat(primary.sh("osmia status")).contains("leader " + primary);
            Instant cut = Instant.now();
            primary.switchOff();
            assertThat(cluster.clients.longestPause(cut)).isLessThan(Duration.ofSeconds(45));
            for (Machine survivor : cluster.where("hostname")) {
                Site.await("the status on " + survivor, Duration.ofMinutes(1),
                        () -> assertThat(survivor.sh("osmia status")).contains("2 of 3 reachable"));
            }
        }
    },

    ALL_OFF {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            for (Machine machine : cluster.machines) {
                machine.kill();
            }
            cluster.machines.forEach(Machine::awaitOff);
        }
    },

    STALE_MEMBER {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            new StaleMember(cluster).play();
        }
    },

    FLOATING_ADDRESS {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            Guide.named("networks.md").follow("A floating address", cluster.machines);
            awaitHolder(cluster).switchOff();
            Site.await("another holder", Duration.ofSeconds(15), () -> assertThat(cluster.where(HOLDS)).isNotEmpty());
            Machine successor = awaitHolder(cluster);
            cluster.heal();
            assertThat(awaitHolder(cluster)).isEqualTo(successor);
            cluster.first.sh("osmia stack rm floating-address");
            Site.await("the end of the address", () -> assertThat(cluster.where(HOLDS)).isEmpty());
        }

        private static Machine awaitHolder(DatabaseCluster cluster) throws Exception {
            Site.await("one holder that leads to the primary", Duration.ofMinutes(2), () -> {
                assertThat(cluster.where(HOLDS)).hasSize(1);
                cluster.clients.assertWritesAt("10.0.5.100");
            });
            return cluster.where(HOLDS).getFirst();
        }
    },

    REPLACE_MACHINE {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            Machine fresh = new Machine(cluster.site, 4, Engine.PODMAN);
            cluster.install(fresh);
            cluster.lose(cluster.machines.set(2, fresh));
            cluster.clients.assertPlanned(0, () -> {
                cluster.run("Replace a lost machine", 0);
                cluster.join(fresh);
                cluster.run("Replace a lost machine", 1);
                cluster.heal();
                cluster.run("Replace a lost machine", 2);
            });
        }
    },

    NIGHTLY_UPDATE {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            followRegistry(cluster);
            assertReplacesAllMembers(cluster, () -> cluster.run("Security patches", 0));
        }
    },

    NIGHTLY_UPDATE_WITH_ONE_OFF {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            followRegistry(cluster);
            Machine lost = cluster.loseReplica();
            assertReplacesAllMembers(cluster, () -> {
                List<String> survivors = cluster.containers(MEMBERS);
                cluster.run("Security patches", 0);
                Site.await("the new image",
                        () -> assertThat(cluster.first.sh("osmia image outdated --cached")).contains(MEMBERS));
                // The schedule is due within this time.
                assertKept(cluster, survivors, Duration.ofSeconds(65));
                lost.boot();
            });
        }
    },

    /** This event is the last one, since it removes the stack that the others name. */
    NEW_STACK {
        @Override
        void happen(DatabaseCluster cluster) throws Exception {
            cluster.clients.query("create user app password $$own$$");
            // The official image gives its databases this locale.
            cluster.clients.query("create database imported owner app template template0 locale $$en_US.utf8$$");
            cluster.run("Move to a new stack", 0);
            cluster.clients.withoutWriter(() -> {
                cluster.run("Move to a new stack", 1);
                cluster.run("Move to a new stack", 2);
                cluster.use("db2", "database2");
            });
            cluster.heal();
            String psql = "osmia task exec db2_pg.1 psql -h primary.pg -At ";
            assertThat(cluster.first.sh(psql + "-c 'select $$a$$ < $$B$$' 'user=app password=own dbname=imported'"))
                    .isEqualTo("t");
            assertThat(cluster.first.sh(psql + "-c 'select user' -U replicator postgres")).isEqualTo("replicator");
        }
    };

    private static final String[] MEMBERS = {"db_pg", "db_etcd"};
    private static final String HOLDS = "ip -o address show to 10.0.5.100";

    /** Changes the tasks of all services. */
    private static final String CHANGE =
            "cd database; sed -i \"s/init: true/&\\n  extra_hosts: [v$(date +%s):127.0.0.1]/; /^  extra_hosts/d\" compose.yaml; osmia stack up";

    /** The pattern sees each name with the prefix {@code HA_}, which tells it from an {@link Event}. */
    static List<DatabaseEvent> matching(Pattern selected) {
        return Stream.of(values()).filter(event -> selected.matcher("HA_" + event).find()).toList();
    }

    abstract void happen(DatabaseCluster cluster) throws Exception;

    private static void assertReplacesAllMembers(DatabaseCluster cluster, Site.Action cause) throws Exception {
        List<String> former = cluster.containers(MEMBERS);
        cluster.clients.assertPlanned(1, () -> {
            cause.run();
            Site.await("new members", Duration.ofMinutes(8), () -> {
                assertThat(cluster.containers(MEMBERS)).hasSize(6).doesNotContainAnyElementsOf(former);
                for (String service : MEMBERS) {
                    assertThat(cluster.first.sh("osmia service inspect " + service)).contains("COMPLETED");
                }
            });
            cluster.heal();
        });
    }

    private static void assertKept(DatabaseCluster cluster, List<String> members, Duration time) throws Exception {
        Site.throughout(time, () -> assertThat(cluster.containers(MEMBERS)).hasSameElementsAs(members));
        Site.progress(cluster.first.sh("osmia status"));
    }

    /** Each minute stands for a night. */
    private static void followRegistry(DatabaseCluster cluster) throws Exception {
        if (!cluster.first.sh("ls database").contains("override")) {
            assertReplacesAllMembers(cluster, () -> DatabaseCluster.GUIDE.follow("Security patches", cluster.machines));
            cluster.first.sh("""
                    osmia plugin set images seconds=10
                    osmia cluster update --label-add 'osmia.auto-update.schedule=* * * * *'
                    """);
        }
    }
}
