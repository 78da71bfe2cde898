package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.volumes.PostgresImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Three machines that are set up with the commands of {@code production.md}, and run a database beside its web site. */
final class GuideCluster {

    private static final Pattern BLOCK = Pattern.compile("(?m)^    # on (.*)\n((?:    .*\n)+)");

    /** Takes the place of a registry. */
    private static final String IMAGES = """
            docker import -c 'CMD ["nginx"]' -c 'STOPSIGNAL QUIT' /media/nginx.tar nginx:alpine
            docker tag nginx:alpine nginx:1.28-alpine
            docker import -c 'ENTRYPOINT ["/traefik"]' /media/traefik.tar traefik:v3.7
            docker import -c 'CMD ["sh", "-e", "/start"]' -c 'STOPSIGNAL INT' /media/postgres.tar postgres
            """;

    final List<Machine> machines;
    final Clients clients;

    private final Site site;
    private final String guide = Files.readString(Path.of("../distribution/docs/production.md"));
    private int earlierAlerts;

    GuideCluster(Site site, Path firstPackage) throws IOException, InterruptedException {
        this.site = site;
        site.sh("sh %1$s/media '%2$s/traefik' '%3$s' '%4$s'; cp %1$s/*.yml '%5$s' media; cp '%6$s' media/first.deb"
                .formatted(
                        Site.SCRIPTS, System.getProperty("osmia.programs"), PostgresImage.files(site.dir),
                        System.getProperty("java.home"),
                        MachinesIT.PACKAGE, firstPackage));
        machines = Stream.of(1, 2, 3).map(number -> new Machine(site, number)).toList();
        for (Machine machine : machines) {
            machine.boot();
            machine.sh(IMAGES
                    + "cp /media/*.crt /usr/local/share/ca-certificates; update-ca-certificates; ln -s /media/first.deb osmia.deb");
        }
        Machine first = machines.getFirst();
        follow("Install");
        machines.forEach(Machine::awaitTraining);
        // With default flags the followers of the last release never catch up for reads, so the wait would not end on them.
        String join = firstPackage.equals(MachinesIT.PACKAGE) ? commands("Join", 0)
                : commands("Join", 0).replaceFirst("until .*", "");
        for (Machine machine : beside(first)) {
            machine.sh("echo " + first.sh("cat token") + " >token\n" + join);
        }
        Site.await("three managers", this::assertThreeManagers);
        for (String section : List.of("Deploy", "HTTPS", "Alerts", "Backups")) {
            follow(section);
        }
        first.sh("osmia stack deploy -c /media/data.yml --wait data");
        clients = new Clients(site, machines);
    }

    /** Runs each block of commands in a section on the machines that its first line names. */
    void follow(String section) throws IOException, InterruptedException {
        for (MatchResult block : blocks(section)) {
            for (Machine machine : machines) {
                if (block.group(1).contains(machine.name)) {
                    machine.sh(script(block));
                }
            }
        }
    }

    /** The commands of a block; the first one of a section has the index 0. */
    String commands(String section, int index) {
        return script(blocks(section).get(index));
    }

    private List<MatchResult> blocks(String section) {
        return BLOCK.matcher(guide.split("## " + section + "\n", 2)[1].split("\n## ", 2)[0]).results().toList();
    }

    private static String script(MatchResult block) {
        return block.group(2).indent(-4).replace("s3:https://s3.example.org", "/srv");
    }

    List<Machine> beside(Machine machine) {
        return machines.stream().filter(other -> other != machine).toList();
    }

    /** From now on only new requests, rows and alerts count. */
    void mark() throws IOException {
        clients.mark();
        earlierAlerts = site.lines("alerts.log").size();
    }

    /** Only a leader with a majority can confirm a change. */
    private static void assertLeader(Machine asked) throws IOException, InterruptedException {
        asked.sh("osmia node update --label-add asked=$(date +%s) " + asked);
    }

    void awaitProblem(Machine asked, String code, String object) {
        Site.await(code + " of " + object, () -> assertThat(asked.sh("osmia problem ls").lines())
                .anyMatch(line -> line.contains(code) && line.contains(object)));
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
            assertLeader(first);
        });
    }
}
