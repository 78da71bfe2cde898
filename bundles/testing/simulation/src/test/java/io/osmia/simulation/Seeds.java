package io.osmia.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The seeds of a random test. They count from 1, or from {@code -Dosmia.seeds.from=S}. {@code -Dosmia.seeds=N} sets their number,
 * and {@code -Dosmia.seed=S} repeats a single run.
 */
final class Seeds {

    private Seeds() {}

    private static void save(long seed, BrokenRun run) {
        try {
            Files.writeString(Files.createDirectories(Path.of("target", "broken-seeds")).resolve(seed + ".txt"),
                    String.valueOf(run.getMessage()));
        } catch (IOException e) {
            run.addSuppressed(e);
        }
    }

    /** Plays all runs. A failure lists each broken one, and has the history of one of them as its cause; all are in target/broken-seeds. */
    static void check(int usualCount, LongFunction<SeededRun> runs) {
        Long one = Long.getLong("osmia.seed");
        long first = one != null ? one : Long.getLong("osmia.seeds.from", 1);
        int share = Math.ceilDiv(usualCount * Integer.getInteger("osmia.seeds.percent", 100), 100);
        long count = one != null ? 1 : Long.getLong("osmia.seeds", share);
        check(LongStream.range(0, count).map(index -> first + index).toArray(), runs);
    }

    /** Plays these seeds, whatever the properties say. */
    static void check(long[] seeds, LongFunction<SeededRun> runs) {
        Map<Long, String> broken = new ConcurrentSkipListMap<>();
        AtomicReference<BrokenRun> example = new AtomicReference<>();
        LongStream.of(seeds).parallel().forEach(seed -> {
            try {
                runs.apply(seed).check();
            } catch (BrokenRun e) {
                broken.put(seed, e.summary());
                save(seed, e);
                example.compareAndSet(null, e);
            }
        });
        if (!broken.isEmpty()) {
            throw new AssertionError(
                    broken.size() + " of " + seeds.length + " runs broke a rule:\n"
                            + String.join("\n", broken.values()),
                    example.get());
        }
    }
}
