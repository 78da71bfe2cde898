package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A writer that records each confirmed row, pgbench, and an observer that counts the ready members. All are outside the cluster. */
final class DatabaseClients {

    static final String SCRIPT = "sh " + Site.SCRIPTS + "/database ";
    private static final String ROWS = "rows.log";
    private static final String MEMBERS = "members.log";

    final Pgbench pgbench;

    private final Site site;

    /** @param value the time of the attempt, in milliseconds */
    private record Row(long value, long confirmed) {}

    DatabaseClients(Site site) {
        this.site = site;
        pgbench = new Pgbench(site);
    }

    void start() throws Exception {
        query("create table numbers (n bigint)");
        pgbench.start();
        site.start(ROWS, SCRIPT + "write");
        site.start(MEMBERS, SCRIPT + "count");
    }

    String query(String sql) throws Exception {
        return site.sh(SCRIPT + "query '" + sql + "'");
    }

    void assertWritesAt(String host) throws Exception {
        site.sh("HOSTS=" + host + " " + SCRIPT + "query 'insert into numbers values (0)'");
    }

    /** Runs an action while the writer and pgbench have no connection. */
    void withoutWriter(Site.Action action) throws Exception {
        site.sh("touch paused; flock writing true");
        try {
            action.run();
        } finally {
            site.sh("rm paused");
        }
    }

    /** Runs an action during which two members of each service have to stay ready. */
    void assertPlanned(int mostPromotions, Site.Action action) throws Exception {
        int timeline = timeline();
        int earlier = site.lines(MEMBERS).size();
        action.run();
        int promotions = timeline() - timeline;
        List<String> counts = site.lines(MEMBERS).stream().skip(earlier).toList();
        Site.progress("%d changes of the primary, %d counts of the members".formatted(promotions, counts.size()));
        assertThat(counts).as("ready members").isNotEmpty()
                .filteredOn(count -> !count.matches(".* pg=[23] etcd=[23]")).isEmpty();
        assertThat(promotions).as("changes of the primary").isLessThanOrEqualTo(mostPromotions);
    }

    /** Each promotion begins a timeline. */
    private int timeline() throws Exception {
        awaitRow();
        return Integer.parseInt(query("select left(pg_walfile_name(pg_current_wal_lsn()), 8)"), 16);
    }

    void awaitMembers(int ready) throws IOException {
        int earlier = site.lines(MEMBERS).size();
        Site.await(ready + " ready members", () -> assertThat(site.lines(MEMBERS).stream().skip(earlier + 1))
                .last().asString().endsWith("pg=%1$d etcd=%1$d".formatted(ready)));
    }

    void awaitRow() {
        long now = System.currentTimeMillis();
        Site.await("a new row", () -> assertThat(rows()).last().matches(row -> row.value() > now));
    }

    /** The longest time between two confirmations, of which the second came after this one. */
    Duration longestPause(Instant since) throws IOException {
        awaitRow();
        List<Row> rows = rows();
        long longest = 0;
        for (int i = rows.size() - 1; i > 0 && rows.get(i).confirmed() > since.toEpochMilli(); i--) {
            longest = Math.max(longest, rows.get(i).confirmed() - rows.get(i - 1).confirmed());
        }
        return Duration.ofMillis(longest);
    }

    /** Returns the number of confirmed rows. */
    int assertNoRowIsLost() throws Exception {
        List<Row> confirmed = rows();
        Set<Long> stored = query("select n from numbers").lines().map(Long::valueOf).collect(Collectors.toSet());
        assertThat(confirmed).as("lost rows").isNotEmpty().filteredOn(row -> !stored.contains(row.value())).isEmpty();
        return confirmed.size();
    }

    private List<Row> rows() throws IOException {
        return site.lines(ROWS).stream().map(line -> line.split(" ", 2))
                .map(words -> new Row(Long.parseLong(words[0]), Long.parseLong(words[1]))).toList();
    }
}
