package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Prepared;
import java.util.ArrayList;
import java.util.List;

/** Three machines with the stack of {@code database.md}. */
final class DatabaseCluster {

    static final Guide GUIDE = Guide.named("database.md");

    private static final String REGISTRY = """
            echo '{version: 0.1, storage: {filesystem: {rootdirectory: registry}},
                http: {addr: "127.0.0.1:5000", relativeurls: true}}' >registry.yml
            exec docker-registry serve registry.yml
            """;

    final Site site;
    final DatabaseClients clients;
    final Laptop laptop;
    final List<Machine> machines = new ArrayList<>();

    /** The machine with the files of the stack. */
    final Machine first;

    private String stack = "db";

    DatabaseCluster(Site site) throws Exception {
        this.site = site;
        site.sh("ip address add 10.0.5.254/24 dev private; cp '%s' media; mkdir media/base; mount --bind -o ro '%s' media/base"
                .formatted(Version.THIS_BUILD.debianPackage(), Prepared.debian13Image()));
        laptop = new Laptop(site);
        clients = new DatabaseClients(site);
        first = new Machine(site, 1, Engine.DOCKER);
        machines.addAll(List.of(first, new Machine(site, 2, Engine.DOCKER), new Machine(site, 3, Engine.PODMAN)));
    }

    /** Follows the parts of the production guide that the database needs. */
    void install() throws Exception {
        site.start("registry.log", REGISTRY);
        for (Machine machine : machines) {
            install(machine);
        }
        first.sh("tar -cC /media/base . | docker import - debian:13-slim");
        laptop.createCluster(machines);
        Guide.PRODUCTION.followOn(laptop.machine, "Backups");
    }

    void install(Machine machine) throws Exception {
        machine.boot();
        machine.sh(
                "cp /media/site.crt /usr/local/share/ca-certificates; update-ca-certificates");
        machine.sh(Guide.firewallRules() + "\nufw allow from 10.0.5.0/24 to any port 5432,5433 proto tcp");
        laptop.getLogin(machine);
    }

    void join(Machine machine) throws Exception {
        Site.progress(laptop.machine.sh("osmia node add root@" + machine));
    }

    void deploy() throws Exception {
        run("Deploy", 0);
        run("Connect", 0);
        use(stack, "database");
        clients.start();
    }

    /** Makes the clients and {@link #heal} use the stack with this name and folder. */
    void use(String name, String folder) throws Exception {
        stack = name;
        site.sh("echo " + first.sh("cat " + folder + "/password") + " >password");
    }

    /** Runs a block of the guide, and logs its output. */
    void run(String section, int block) throws Exception {
        Site.progress(section + ":\n" + first.sh("exec 2>&1\n" + GUIDE.commands(section, block)));
    }

    /** The running machines on which a script prints something. */
    List<Machine> where(String script) throws Exception {
        List<Machine> found = new ArrayList<>();
        for (Machine machine : machines) {
            if (!machine.isOff() && !machine.sh(script).isEmpty()) {
                found.add(machine);
            }
        }
        return found;
    }

    Machine primary() throws Exception {
        return assertThat(where("pgrep -f '^postgres: db: walwriter' || true")).as("primaries").singleElement()
                .actual();
    }

    /** Switches a machine with a replica off, and waits until the cluster knows it. */
    Machine loseReplica() throws Exception {
        Machine lost = primary() == machines.getLast() ? machines.get(1) : machines.getLast();
        lose(lost);
        return lost;
    }

    void lose(Machine machine) throws Exception {
        machine.switchOff();
        Site.await("the loss of " + machine,
                () -> assertThat(first.sh("osmia node ls")).containsPattern(machine + " .*DOWN.*UNREACHABLE"));
        clients.awaitMembers(2);
    }

    /** The ids of the running containers of these services. */
    List<String> containers(String... services) throws Exception {
        List<String> ids = new ArrayList<>();
        for (Machine machine : machines) {
            if (!machine.isOff()) {
                ids.addAll(
                        machine.sh("for name in %s; do docker ps -q -f label=com.docker.swarm.service.name=$name; done"
                                .formatted(String.join(" ", services))).lines().toList());
            }
        }
        return ids;
    }

    /** Boots and activates all machines, and waits for all members. */
    void heal() throws Exception {
        for (Machine machine : machines) {
            if (machine.isOff()) {
                machine.boot();
            }
        }
        Site.await("three active nodes", () -> assertThat(first.sh("""
                for node in $(osmia node ls | awk '/DRAIN/ { print $1 }'); do osmia node activate $node; done
                osmia node ls
                """).lines()).filteredOn(line -> line.matches(".*READY +ACTIVE +REACHABLE.*")).hasSize(3));
        clients.awaitMembers(3);
        Site.await("a whole database", () -> {
            assertThat(clients.query("select sync_state from pg_stat_replication").lines())
                    .containsExactly("quorum", "quorum");
            assertThat(first.sh("osmia service ls | grep " + stack + "_").lines()).hasSize(3)
                    .allMatch(line -> line.matches(".*\\b([23])/\\1\\b.*"));
            for (Machine machine : machines) {
                clients.assertWritesAt(machine.address);
            }
        });
    }
}
