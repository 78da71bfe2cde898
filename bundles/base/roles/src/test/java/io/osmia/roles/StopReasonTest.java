package io.osmia.roles;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopReasonTest {

    private static StopReason of(String... jobs) {
        return StopReason.of(List.of(jobs), "0::/system.slice/osmia.service/node\n");
    }

    @Test
    void onlyTheJobsOfTheMachineAndOfTheOwnUnitCount() {
        assertThat(of(" 98 osmia.service   stop  running", "101 shutdown.target start waiting"))
                .isEqualTo(StopReason.SHUTDOWN);
        assertThat(of("98 osmia.service restart running")).isEqualTo(StopReason.RESTART);
        assertThat(of("98 osmia.service stop running", "99 mia.service restart running", ""))
                .isEqualTo(StopReason.OTHER);
    }
}
