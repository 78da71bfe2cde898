package io.osmia.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each seed of the year that has ever failed, apart from 1 and 2, which {@link RandomYearRunTest} plays. */
class FailedYearsTest {

    /**
     * In this order: a commit behind an open deployment while a machine is off; a preemption beside a node with a read-only disk; a job that
     * a new leader sent to a node that was cut off; a rollback by hand during a commit whose migration fails.
     */
    @Tag("long")
    @Test
    void theLatestFailuresDoNotReturn() {
        Seeds.check(new long[] {1_922_585_543L, 1_922_585_565L, 1_922_585_585L, 1_922_585_518L}, RandomYearRun::new);
    }

    /** The calendar has changed since these failed, so they play other events now. */
    @Tag("long")
    @Test
    void earlierFailuresDoNotReturn() {
        Seeds.check(new long[] {3, 4, 5, 6, 9, 2_181_163_223L, 3_009_401_120L, 4_200_000_172L, 4_200_000_196L,
            4_400_000_127L, 4_400_000_027L, 4_500_010_103L}, RandomYearRun::new);
    }
}
