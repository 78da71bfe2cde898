package io.osmia.agent.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;

class MachineMeterTest {

    @Test
    void waitingForTheDiskIsIdleAndGuestsDoNotCountTwice() {
        var before = MachineMeter.CpuTimes.parse("cpu  100 0 100 100 100 0 0 0 0 0");
        var after = MachineMeter.CpuTimes.parse("cpu  150 0 120 115 110 0 0 5 40 0");
        assertThat(after.busySince(before)).isEqualTo(0.75);
        assertThat(after.busySince(after)).isZero();
    }
}
