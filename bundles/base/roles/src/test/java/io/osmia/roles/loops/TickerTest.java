package io.osmia.roles.loops;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

class TickerTest {

    @Test
    void loopsComeToWakeTogetherAndNoneWaitsLonger() {
        for (long start = -1_000_000_000; start < 1_000_000_000; start += 33_333_333) {
            long now = start;
            for (int run = 0; run < 6; run++) {
                now += 5_000_000; // the work
                Duration pause = Ticker.aligned(Duration.ofSeconds(3), now);
                assertThat(pause).isBetween(Duration.ofMillis(2_800), Duration.ofSeconds(3));
                now += pause.toNanos();
            }
            assertThat(now % 1_000_000_000).isZero();
        }
    }

    @Test
    void aShortPauseKeepsItsLength() {
        assertThat(Ticker.aligned(Duration.ofMillis(150), 100_000_000)).hasMillis(150);
    }

    @Test
    void workThatKeepsFailingGoesOnAndIsNamedUntilItSucceeds() throws InterruptedException {
        BlockingQueue<String> beforeEachRun = new LinkedBlockingQueue<>();
        AtomicInteger runs = new AtomicInteger();
        List<String> seen = new ArrayList<>();
        try (var _ = new Ticker("sweep", Duration.ofMillis(1), () -> {
            beforeEachRun.add(NodeFaults.current().failingLoops().orElse(""));
            if (runs.incrementAndGet() <= 5) {
                throw new IllegalStateException("password");
            }
        })) {
            while (seen.size() < 7) {
                seen.add(beforeEachRun.poll(30, TimeUnit.SECONDS));
            }
        }
        assertThat(seen).containsExactly("", "", "", "", "",
                "an internal job of the node keeps failing: sweep (IllegalStateException)", "");
    }
}
