package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class RatisWarningsTest {

    private final RatisWarnings filter = new RatisWarnings();

    private static LogRecord record(String logger, Level level, int second, String text) {
        LogRecord record = new LogRecord(level, text);
        record.setLoggerName(logger);
        record.setInstant(Instant.ofEpochSecond(second));
        return record;
    }

    private boolean warns(int second, String text) {
        return filter.isLoggable(record("org.apache.ratis.server", Level.WARNING, second, text));
    }

    @Test
    void eachKindOfWarningPassesOnceAMinute() {
        assertThat(warns(0, "append 17 to 5eed failed")).isTrue();
        assertThat(warns(1, "lost leadership in term 3")).isTrue();
        assertThat(warns(59, "append 1800 to 5eed failed")).isFalse();
        assertThat(warns(60, "append 1801 to 5eed failed")).isTrue();
    }

    @Test
    void errorsAndOtherLoggersAlwaysPass() {
        for (int i = 0; i < 2; i++) {
            assertThat(filter.isLoggable(record("org.apache.ratis.server", Level.SEVERE, 0, "failed"))).isTrue();
            assertThat(filter.isLoggable(record("io.osmia.raft", Level.WARNING, 0, "failed"))).isTrue();
        }
    }

    @Test
    void aWarningNamesItsCauseWithoutAStackTrace() {
        LogRecord warning = record("org.apache.ratis.grpc", Level.WARNING, 0, "append failed");
        warning.setThrown(new IOException("closed"));

        filter.isLoggable(warning);

        assertThat(warning.getMessage()).isEqualTo("append failed: java.io.IOException: closed");
        assertThat(warning.getThrown()).isNull();
    }
}
