package io.osmia.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each seed of the year that has ever failed, apart from 1 and 2, which {@link RandomYearRunTest} plays. */
class FailedYearsTest {

    /** The calendar has changed since these failed, so they play other events now. */
    @Tag("long")
    @Test
    void earlierFailuresDoNotReturn() {
        Seeds.check(new long[] {3, 4, 5, 6, 9, 2_181_163_223L, 3_009_401_120L, 4_200_000_172L, 4_200_000_196L,
            4_400_000_127L, 4_400_000_027L, 4_500_010_103L}, RandomYearRun::new);
    }
}
