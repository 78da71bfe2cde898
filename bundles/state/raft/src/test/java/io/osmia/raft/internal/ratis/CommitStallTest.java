package io.osmia.raft.internal.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CommitStallTest {

    private final AtomicLong seconds = new AtomicLong();
    private final CommitStall stall = new CommitStall(() -> TimeUnit.SECONDS.toNanos(seconds.addAndGet(10)));

    private long after(long term, long committed, long last) {
        stall.observe(term, committed, last);
        return stall.length().toSeconds();
    }

    @Test
    void onlyUncommittedEntriesWithoutACommitInOneTermCount() {
        assertThat(List.of(after(1, 5, 5), after(1, 5, 5))).as("idle").containsOnly(0L);
        assertThat(List.of(after(1, 5, 6), after(1, 5, 6), after(1, 5, 9))).containsExactly(0L, 10L, 20L);
        assertThat(List.of(after(1, 6, 9), after(1, 6, 9))).as("after a commit").containsExactly(0L, 10L);
        assertThat(after(2, 6, 10)).as("in a new term").isZero();
    }
}
