package io.osmia.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The source of all random decisions of a simulation, from one seed. */
final class Chance {

    private final SplittableRandom random;

    Chance(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** An independent generator; using it does not change the numbers of this generator. */
    RandomGenerator split() {
        return random.split();
    }

    boolean in(int times) {
        return random.nextInt(times) == 0;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    Duration millis(int from, int to) {
        return Duration.ofMillis(random.nextInt(from, to + 1));
    }

    <T> T of(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
