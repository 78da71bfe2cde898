package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Users outside the cluster: two HTTPS requests a second to each machine, each on a new connection, and a writer of numbered rows. */
final class Clients {

    private static final String PSQL = "timeout 10 $(ls /usr/lib/postgresql/*/bin/psql | tail -1) -qAt"
            + " 'host=10.0.5.1,10.0.5.2,10.0.5.3 user=postgres connect_timeout=2' -c ";
    private static final String ROWS = "rows.log";

    private final Site site;

    /** The number of lines in each log at the last {@link #mark}. */
    private final Map<String, Integer> marks = new HashMap<>(Map.of(ROWS, 0));

    Clients(Site site, List<Machine> machines) throws IOException {
        this.site = site;
        Site.await("the database", () -> site.sh(PSQL + "'create table if not exists numbers (n int)'"));
        site.start(ROWS, "n=0; while sleep 1; do n=$((n + 1)); " + PSQL
                + "\"insert into numbers values ($n)\" 2>/dev/null && echo $n; done");
        for (Machine machine : machines) {
            marks.put(log(machine), 0);
            site.start(log(machine),
                    "curl -s -m 10 --noproxy '*' --rate 2/s --http1.1 -H 'Connection: close' --cacert media/acme.crt"
                            + " -w '%{stderr}%{http_code} %header{date} %{errormsg}\\n' --connect-to ::"
                            + machine.address
                            + ": 'https://shop.example.org/[1-1000000]' >/dev/null");
        }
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

    void assertNoRequestFailed(List<Machine> machines) throws IOException {
        for (Machine machine : machines) {
            List<String> answers = sinceMark(log(machine));
            assertThat(answers).as("failed requests to %s, of %d", machine, answers.size()).isNotEmpty()
                    .filteredOn(answer -> !answer.startsWith("200")).isEmpty();
        }
    }

    /** Ten requests in a row reach all tasks. */
    void assertSiteAnswers(List<Machine> machines) throws IOException, InterruptedException {
        for (Machine machine : machines) {
            site.sh("curl -fsS --fail-early -m 5 --noproxy '*' -H 'Connection: close' --http1.1 --cacert media/acme.crt --connect-to ::"
                    + machine.address + ": 'https://shop.example.org/[1-10]'");
        }
    }

    void assertDatabaseWrites() throws IOException, InterruptedException {
        site.sh(PSQL + "'insert into numbers values (0)'");
    }

    /** Returns the number of confirmed rows. */
    int assertNoRowIsLost() throws IOException, InterruptedException {
        Site.await("a new row", () -> assertThat(sinceMark(ROWS)).isNotEmpty());
        List<String> confirmed = site.lines(ROWS);
        Set<String> stored = site.sh(PSQL + "'select n from numbers'").lines().collect(Collectors.toSet());
        assertThat(confirmed).as("lost rows").filteredOn(row -> !stored.contains(row)).isEmpty();
        return confirmed.size();
    }
}
