package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.manual.Transcript;
import io.osmia.itests.volumes.PostgresImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Three machines that are set up with the commands of {@code production.md}, and run a database beside its web site. */
final class GuideCluster {

    /** Takes the place of a registry. It has the tags of the last release too. */
    static final String IMAGES = """
            docker import -c 'CMD ["nginx"]' -c 'STOPSIGNAL QUIT' /media/nginx.tar docker.io/library/nginx:alpine
            docker tag nginx:alpine docker.io/library/nginx:1.28-alpine
            docker import -c 'ENTRYPOINT ["/traefik"]' /media/traefik.tar docker.io/library/traefik:v3.7
            docker tag nginx:alpine docker.io/library/nginx:1.30-alpine
            docker tag traefik:v3.7 docker.io/library/traefik:v3.8
            docker import -c 'CMD ["sh", "-e", "/start"]' -c 'STOPSIGNAL INT' /media/postgres.tar docker.io/library/postgres
            docker tag postgres docker.io/library/postgres:17-trixie
            """;

    final Site site;
    final List<Machine> machines;
    final Laptop administrator;
    final Machine laptop;
    final Clients clients;
    final PublicCapture capture;
    /** The last release splits a shared folder, so only this build has one. */
    final Optional<Uploads> uploads;
    private final Deque<Site.Action> repairs = new ArrayDeque<>();
    private final Version version;
    private int earlierAlerts;

    GuideCluster(Site site, Version version) throws Exception {
        this.site = site;
        this.version = version;
        site.sh("sh %1$s/media '%2$s' '%3$s' '%4$s'; cp %1$s/*.yml '%5$s' media; cp '%6$s' media/first.deb"
                .formatted(
                        Site.SCRIPTS, Prepared.traefik(), PostgresImage.files(site.dir),
                        System.getProperty("java.home"),
                        Version.THIS_BUILD.debianPackage(), version.debianPackage()));
        capture = new PublicCapture(site);
        machines = List.of(new Machine(site, 1, Engine.DOCKER), new Machine(site, 2, Engine.DOCKER),
                new Machine(site, 3, Engine.PODMAN));
        administrator = new Laptop(site);
        laptop = administrator.machine;
        for (Machine machine : machines) {
            machine.boot();
            administrator.getLogin(machine);
            machine.sh(IMAGES
                    + "cp /media/*.crt /usr/local/share/ca-certificates; update-ca-certificates; ln -s /media/first.deb osmia.deb");
            machine.sh(Guide.firewallRules() + "\nufw allow 5432,8088/tcp"); // for the database and the uploads
        }
        Machine first = machines.getFirst();
        if (version == Version.THIS_BUILD) {
            administrator.createCluster(machines);
        } else {
            joinByHand();
        }
        setUp(version == Version.THIS_BUILD ? laptop : first);
        deploy("data");
        clients = new Clients(site, machines);
        uploads = version == Version.THIS_BUILD ? Optional.of(new Uploads(site, machines)) : Optional.empty();
    }

    /** Deploys the file of that name. The last release waits only with a flag. */
    void deploy(String stack) throws IOException, InterruptedException {
        machines.getFirst().sh("osmia stack deploy -c /media/%1$s.yml %1$s".formatted(stack)
                + (version == Version.LAST_RELEASE ? " --wait" : ""));
    }

    private void joinByHand() throws IOException, InterruptedException {
        for (Machine machine : machines) {
            machine.sh(machine.engine.adapt(Guide.CLUSTER.commands("Adding a machine", 0)));
        }
        Machine first = machines.getFirst();
        machines.forEach(Machine::awaitTraining);
        first.sh(Guide.CLUSTER.commands("Adding a machine", 1));
        for (Machine machine : beside(first)) {
            machine.sh("echo " + first.sh("cat token") + " >token\n" + Guide.CLUSTER.commands("Adding a machine", 2));
        }
        Site.await("three managers", this::assertThreeManagers);
    }

    private void setUp(Machine terminal) throws Exception {
        if (version == Version.THIS_BUILD) { // the last release prints other texts
            new Transcript(Guide.PRODUCTION.file(), terminal::atTerminal).play(site.dir);
        }
        Guide.CLUSTER.follow("Try a failover", machines);
        terminal.sh("cat >stack.yml <<'END'\n" + Guide.PRODUCTION.yaml("Deploy") + "END");
        for (String section : List.of("Deploy", "HTTPS", "Alerts", "Security patches", "Backups")) {
            Guide.PRODUCTION.followOn(terminal, section);
        }
        Site.await("the certificate", () -> machines.getFirst().sh("curl -fsS https://shop.example.org"));
        assertThat(site.lines("alerts.log")).as("the test alert").isNotEmpty();
        assertThat(
                terminal.sh(
                        "set -a; . ./restic.env; restic --no-cache dump --tag osmia-cluster latest cluster.age >copy;"
                                + " age -d -i key.txt -o plain copy; wc -c <plain"))
                .as("bytes of the backup").asInt().isPositive();
    }

    /** Adds the README's example, and clients of its site. */
    void deployReadmeExample() throws IOException, InterruptedException {
        Machine first = machines.getFirst();
        Files.writeString(site.dir.resolve("media/readme.yml"), new Guide(Path.of("../README.md")).yaml("An example"));
        first.sh("openssl rand -hex 16 | osmia secret create db-password -");
        deploy("readme");
        Site.await("the README's site", () -> {
            Files.writeString(site.dir.resolve("root.crt"), first.sh("osmia route ca"));
            clients.assertAnswers("shop.localhost", "root.crt", machines);
        });
        clients.keepVisiting("shop.localhost", "root.crt");
    }

    void follow(String section) throws IOException, InterruptedException {
        Guide.PRODUCTION.followOn(laptop, section);
    }

    String commands(String section, int index) throws IOException {
        return Guide.PRODUCTION.commands(section, index);
    }

    List<Machine> beside(Machine machine) {
        return machines.stream().filter(other -> other != machine).toList();
    }

    /** The lines that a script prints on all machines. */
    List<String> onAll(String script) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        for (Machine machine : machines) {
            machine.sh(script).lines().forEach(lines::add);
        }
        return lines;
    }

    Machine leader() throws IOException, InterruptedException {
        return named(machines.getFirst().sh("osmia cluster status | grep '^n[1-3] .*LEADER' | cut -d ' ' -f 1"));
    }

    Machine withDatabase() throws IOException, InterruptedException {
        return withContainer("data_db");
    }

    Machine withContainer(String name) throws IOException, InterruptedException {
        return named(String.join(" ", onAll("[ -z \"$(docker ps -q -f name=" + name + ")\" ] || hostname")));
    }

    private Machine named(String name) {
        return machines.stream().filter(machine -> machine.name.equals(name)).findFirst()
                .orElseThrow(() -> new AssertionError("expected the name of one machine, but got '" + name + "'"));
    }

    /** Registers the removal of a fault, which also runs if the event fails. */
    void afterEvent(Site.Action repair) {
        repairs.push(repair);
    }

    /** Removes all faults, the last one first. */
    void repair() throws Exception {
        if (!repairs.isEmpty()) {
            try {
                repairs.pop().run();
            } finally {
                repair();
            }
        }
    }

    /** Switches all machines off at once, and boots them. */
    void powerCycle(Machine first) throws IOException, InterruptedException {
        for (Machine each : machines) {
            each.kill();
        }
        machines.forEach(Machine::awaitOff);
        first.boot();
        for (Machine other : beside(first)) {
            other.boot();
        }
    }

    /** From now on only new requests, rows and alerts count. */
    void mark() throws IOException {
        clients.mark();
        earlierAlerts = site.lines("alerts.log").size();
    }

    /** Only a leader with a majority can confirm a change. */
    static void assertLeader(Machine asked) throws IOException, InterruptedException {
        asked.sh("osmia node update --label-add asked=$(date +%s) " + asked);
    }

    void awaitProblem(Machine asked, String code, String... words) {
        Site.await(code + " with " + List.of(words), Duration.ofMinutes(2),
                () -> assertThat(asked.sh("osmia status").lines())
                        .anyMatch(line -> line.contains(code) && Stream.of(words).allMatch(line::contains)));
        Site.progress("status has " + code);
    }

    /** Whether an alert has told of the beginning of a problem with this text. */
    boolean hasAlerted(String pattern) throws IOException {
        return site.lines("alerts.log").stream().skip(earlierAlerts).flatMap(alert -> Stream.of(alert.split("\\\\n")))
                .anyMatch(line -> !line.contains("RESOLVED") && Pattern.compile(pattern).matcher(line).find());
    }

    /** While a machine is broken, the others have a leader and serve the site. The database works, or an alert has the cause. */
    void awaitServiceWithout(Machine broken, String code, String cause) {
        Machine other = beside(broken).getFirst();
        awaitProblem(other, code, broken.name);
        Site.await("a leader without " + broken, () -> assertLeader(other));
        Site.await("the site without " + broken, () -> clients.assertSiteAnswers(beside(broken)));
        Site.await("the database, or an alert", () -> {
            if (!hasAlerted(broken + ".*" + cause)) {
                clients.assertDatabaseWrites();
            }
        });
    }

    private void assertThreeManagers() throws IOException, InterruptedException {
        assertThat(machines.getFirst().sh("osmia node ls").lines())
                .filteredOn(line -> line.matches(".*READY.* REACHABLE.*"))
                .hasSize(3);
    }

    void awaitWhole() {
        Machine first = machines.getFirst();
        Site.await("a whole cluster", () -> {
            clients.assertSiteAnswers(machines);
            clients.assertDatabaseWrites();
            assertThreeManagers();
            assertThat(first.sh("osmia service ls").lines().skip(2)).isNotEmpty()
                    .allMatch(
                            line -> line.matches(line.contains("global") ? ".*\\b3/3\\b.*" : ".*\\b([1-9])/\\1\\b.*"));
            // The stored state of a node that has just restarted is still that of its former process.
            for (Machine machine : machines) {
                assertLeader(machine);
            }
        });
    }
}
