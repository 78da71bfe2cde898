package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;

/** Ten bank transfers a second between 600,000 accounts, throughout {@link DatabaseIT}. */
record Pgbench(Site site) {

    private static final String LOG = "pgbench.log";
    private static final String PROCESSED = "number of transactions actually processed: ";

    /** Each transaction adds the same amount to all four tables. */
    private static final String SUMS = """
            select sum(delta) from pgbench_history union select sum(abalance) from pgbench_accounts
            union select sum(tbalance) from pgbench_tellers union select sum(bbalance) from pgbench_branches""";

    /** Parallel workers build its hash table in /dev/shm. Three of them overrun 64 MB. */
    private static final String JOIN =
            "select max(a.filler || b.filler) from pgbench_accounts a join pgbench_accounts b on a.aid + 1 = b.aid";

    void start() throws Exception {
        run("pgbench --initialize --init-steps tGvp --scale 6");
        site.start(LOG, DatabaseClients.SCRIPT + "load");
    }

    void assertThreeJoinsRunAtOnce() throws Exception {
        assertThat(query("explain " + JOIN)).contains("Parallel Hash Join");
        Files.writeString(site.dir.resolve("join.sql"), JOIN);
        assertThat(run("pgbench --no-vacuum --client 3 --transactions 2 --file join.sql")).contains(PROCESSED + "6/6");
    }

    void assertNoTransactionIsLost() throws Exception {
        long earlier = confirmed();
        Site.await("new transactions of pgbench", () -> assertThat(confirmed()).isGreaterThan(earlier));
        long confirmed = confirmed();
        assertThat(Long.parseLong(query("select count(*) from pgbench_history"))).isGreaterThanOrEqualTo(confirmed);
        assertThat(query(SUMS)).as("the distinct sums of the tables").hasLineCount(1);
        Site.progress("the balances agree after " + confirmed + " transactions of pgbench");
    }

    private long confirmed() throws IOException {
        return site.lines(LOG).stream().filter(line -> line.startsWith(PROCESSED))
                .mapToLong(line -> Long.parseLong(line.substring(PROCESSED.length()))).sum();
    }

    private String query(String sql) throws Exception {
        return run("query '" + sql + "'");
    }

    private String run(String arguments) throws Exception {
        return site.sh(DatabaseClients.SCRIPT + arguments);
    }
}
