package io.osmia.client.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final ZoneId ZONE = ZoneId.of("+02:00");

    @ParameterizedTest
    @CsvSource({
        "2026-01-31T12:00:00Z, 2026-01-31T12:00:00Z",
        "2026-01-31T12:00:00.5+01:00, 2026-01-31T11:00:00.5Z",
        "2026-01-31T12:00:00, 2026-01-31T10:00:00Z",
        "2026-01-31T12:00, 2026-01-31T10:00:00Z",
        "2026-01-31, 2026-01-30T22:00:00Z",
        "42m, 2026-03-01T11:18:00Z",
        "1h30m, 2026-03-01T10:30:00Z",
        "1136073600, 2006-01-01T00:00:00Z",
        "1136073600.000000001, 2006-01-01T00:00:00.000000001Z"})
    void timesAreTakenAsDockerTakesThem(String text, String expected) {
        assertThat(PointInTime.parse(text, NOW, ZONE)).isEqualTo(Instant.parse(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "2026-02-30", "2026-01-31T25:00:00Z", "-5m", "Time", "99999999999999"})
    void anythingElseIsRefusedWithAnExample(String text) {
        assertThatThrownBy(() -> PointInTime.parse(text, NOW, ZONE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "' is not a time; write it like 2026-01-31T12:00:00Z");
    }

    @Test
    void aDurationThatIsTooLongIsRefusedToo() {
        assertThatThrownBy(() -> PointInTime.parse("9".repeat(30) + "h", NOW, ZONE))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
