package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Users outside the cluster: two HTTPS requests a second to each machine, each on a new connection, and a writer of numbered rows. */
final class Clients {

    private static final String PSQL = psql("203.0.113.1,203.0.113.2,203.0.113.3");
    private static final String ROWS = "rows.log";
    private static final String FAILED_ROWS = "failed-rows.log";
    /** curl writes a line in pieces, which would mix with those of another client in the same log. */
    private static final String WHOLE_LINES = " | grep --line-buffered ''";

    private final Site site;
    private final List<Machine> machines;
    private final Set<String> lostRows = new HashSet<>();

    /** The number of lines in each log at the last {@link #mark}. */
    private final Map<String, Integer> marks = new HashMap<>(Map.of(ROWS, 0, FAILED_ROWS, 0));

    Clients(Site site, List<Machine> machines) throws IOException {
        this.site = site;
        this.machines = machines;
        Files.createFile(site.dir.resolve(FAILED_ROWS));
        Site.await("the database", () -> site.sh(PSQL + "'create table if not exists numbers (n int)'"));
        site.start(ROWS, "n=0; while sleep 1; do n=$((n + 1)); " + PSQL
                + "\"insert into numbers values ($n)\" 2>/dev/null && echo $n || date +%T >>" + FAILED_ROWS + "; done");
        machines.forEach(machine -> marks.put(log(machine), 0));
        keepVisiting("shop.example.org", "media/acme.crt");
    }

    /** Starts the requests for a name. Those of all names count together. */
    void keepVisiting(String name, String rootCertificate) throws IOException {
        for (Machine machine : machines) {
            site.start(log(machine),
                    "curl -s -m 10 --noproxy '*' --rate 2/s --http1.1 -H 'Connection: close' --cacert "
                            + rootCertificate
                            + " -w '%{stderr}%{http_code} %header{date} %{errormsg}\\n' --connect-to ::"
                            + machine.publicAddress + ": 'https://" + name + "/[1-1000000]' 2>&1 >/dev/null"
                            + WHOLE_LINES);
        }
    }

    private static String psql(String hosts) {
        return "timeout 10 $(ls /usr/lib/postgresql/*/bin/psql | tail -1) -qAt 'host=" + hosts
                + " user=postgres connect_timeout=2' -c ";
    }

    private static String log(Machine machine) {
        return machine + "-requests.log";
    }

    void mark() throws IOException {
        for (Map.Entry<String, Integer> mark : marks.entrySet()) {
            mark.setValue(site.lines(mark.getKey()).size());
        }
    }

    private List<String> sinceMark(String log) throws IOException {
        return site.lines(log).stream().skip(marks.getOrDefault(log, 0)).toList();
    }

    /** The number of failed requests and writes since the last {@link #mark}. */
    long failures() throws IOException {
        long failures = sinceMark(FAILED_ROWS).size();
        for (Machine machine : machines) {
            failures += answers(machine).stream().filter(answer -> !answer.startsWith("200")).count();
        }
        return failures;
    }

    /** A line for each request to the machine since the last {@link #mark}. It begins with the status. */
    List<String> answers(Machine machine) throws IOException {
        return sinceMark(log(machine));
    }

    void assertNoWriteFailed() throws IOException {
        assertThat(sinceMark(FAILED_ROWS)).as("the times of failed writes").isEmpty();
    }

    void assertNoRequestFailed(List<Machine> machines) throws IOException {
        for (Machine machine : machines) {
            List<String> answers = answers(machine);
            assertThat(answers).as("failed requests to %s, of %d", machine, answers.size()).isNotEmpty()
                    .filteredOn(answer -> !answer.startsWith("200")).isEmpty();
        }
    }

    /** Ten requests in a row reach all tasks. */
    void assertSiteAnswers(List<Machine> machines) throws IOException, InterruptedException {
        assertAnswers("shop.example.org", "media/acme.crt", machines);
    }

    void assertAnswers(String name, String rootCertificate, List<Machine> machines)
            throws IOException, InterruptedException {
        for (Machine machine : machines) {
            site.sh("curl -fsS --fail-early -m 5 --noproxy '*' -H 'Connection: close' --http1.1 --cacert "
                    + rootCertificate
                    + " --connect-to ::" + machine.publicAddress + ": 'https://" + name + "/[1-10]'");
        }
    }

    void assertSiteAnswersOnIpv6(Machine machine) throws IOException, InterruptedException {
        site.sh("curl -6 -fsS --fail-early -m 5 --noproxy '*' --interface 2001:db8:1::9 -H 'Connection: close' --http1.1"
                + " --cacert media/acme.crt --connect-to '::[" + machine.ipv6Address
                + "]:' 'https://shop.example.org/[1-10]'");
    }

    /** Both the query and its answer need many packets of full size. */
    void assertLargeQueryPasses(Machine machine) throws IOException, InterruptedException {
        assertThat(site.sh(psql(machine.publicAddress) + "\"select repeat('$(printf %0100000d 0)', 20)\" | wc -c"))
                .as("bytes of an answer through %s", machine).isEqualTo("2000001");
    }

    void assertDatabaseWrites() throws IOException, InterruptedException {
        site.sh(PSQL + "'insert into numbers values (0)'");
    }

    /** Returns the number of confirmed rows. A lost row fails only one call. */
    int assertNoRowIsLost() throws IOException, InterruptedException {
        Site.await("a new row", () -> assertThat(sinceMark(ROWS)).isNotEmpty());
        List<String> confirmed = site.lines(ROWS);
        Set<String> stored = site.sh(PSQL + "'select n from numbers'").lines().collect(Collectors.toSet());
        List<String> lost = confirmed.stream().filter(row -> !stored.contains(row) && !lostRows.contains(row)).toList();
        lostRows.addAll(lost);
        assertThat(lost).as("lost rows").isEmpty();
        return confirmed.size();
    }
}
