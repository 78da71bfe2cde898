package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A member returns after the others have dropped the log that it needs. Megabytes stand for the example's gigabytes. */
final class StaleMember {

    private static final String LIMIT = "max_slot_wal_keep_size";

    /** Segments have 16 MB. The limit keeps four, and PostgreSQL has the current one and a few spare ones. */
    private static final int MOST_SEGMENTS = 8;

    private final DatabaseCluster cluster;
    private final String upgradeStep;

    StaleMember(DatabaseCluster cluster) throws IOException {
        this.cluster = cluster;
        upgradeStep = Guide.CHANGELOG.commands("The example database", 0);
    }

    /** Shows the growth without the limit, and then follows the changelog. */
    void play() throws Exception {
        String shipped = query("show " + LIMIT);
        assertThat(upgradeStep).contains(LIMIT + "=" + shipped);
        configure("-s member_slots_ttl=5s -p wal_keep_size=16MB -p min_wal_size=32MB -p max_wal_size=32MB -p " + LIMIT
                + "=-1");
        String stale = returnTooLate();
        assertAll(() -> assertTheLimitEndsTheGrowth(stale, shipped), () -> giveANewCopy(stale));
    }

    private void assertTheLimitEndsTheGrowth(String stale, String shipped) throws Exception {
        writeSegments(MOST_SEGMENTS + 2);
        // The primary invalidates its slot also without a limit, if the member's request for the old log meets a checkpoint.
        assertThat(segmentsBeside(stale)).as("without the limit").anyMatch(count -> count > MOST_SEGMENTS);

        cluster.first.sh(upgradeStep.replace(shipped, "64MB"));
        Site.await("the limit", () -> assertThat(query("show " + LIMIT)).isEqualTo("64MB"));
        writeSegments(MOST_SEGMENTS + 2);
        Site.await("short logs", Duration.ofMinutes(1),
                () -> assertThat(segmentsBeside(stale)).allMatch(count -> count <= MOST_SEGMENTS));
        assertThat(cluster.first.sh("osmia service ps db_pg")).contains("readiness probe failed");
    }

    /** The later events need all members. */
    private void giveANewCopy(String stale) throws Exception {
        configure("-s member_slots_ttl= -p wal_keep_size=1GB -p min_wal_size= -p max_wal_size=");
        cluster.first.sh(upgradeStep);
        assertThat(cluster.first.sh(DatabaseCluster.GUIDE.commands("When a machine fails", 0).replace("2", stale)))
                .contains("Reinitialize is completed");
    }

    /** Returns the slot of the member. */
    private String returnTooLate() throws Exception {
        Machine lost = cluster.loseReplica();
        String stale = cluster.first.sh("osmia volume local | awk '/^db_pg/ && $3 == \"" + lost + "\" { print $1 }'")
                .replace("db_pg.", "");
        String isAwaited = "select count(*) = 1 from pg_replication_slots where slot_name = $$pg_" + stale + "$$";
        Site.await("the end of its replication slot", () -> assertThat(query(isAwaited)).isEqualTo("f"));
        writeSegments(4);
        lost.boot();
        Site.await("its new replication slot", () -> assertThat(query(isAwaited)).isEqualTo("t"));
        Site.await("its request for the old log",
                () -> assertThat(cluster.first.sh("osmia service logs --tail 30 db_pg 2>&1"))
                        .contains("has already been removed"));
        return stale;
    }

    private void writeSegments(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            query("select pg_switch_wal(); checkpoint; insert into numbers values (0)");
        }
    }

    /** The sizes of the logs of the two healthy members, after each has dropped what it can. */
    private List<Integer> segmentsBeside(String stale) throws Exception {
        List<Integer> counts = new ArrayList<>();
        for (String slot : List.of("1", "2", "3")) {
            if (!slot.equals(stale)) {
                counts.add(Integer.valueOf(cluster.first.sh("osmia task exec db_pg." + slot
                        + " psql -h localhost -qAtc 'checkpoint; select count(*) from pg_ls_waldir() where length(name) = 24'")));
            }
        }
        Site.progress("segments of the healthy members: " + counts);
        return counts;
    }

    private void configure(String flags) throws Exception {
        cluster.first.sh("osmia task exec db_pg.1 patronictl edit-config --force " + flags);
    }

    private String query(String sql) throws Exception {
        return cluster.clients.query(sql);
    }
}
