package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** Line breaks from users in log messages. */
class LogFormatTest {

    private static final String FORGED = "a\n2026-01-01T00:00:00.000+0000 INFO    node: all is well\u001b[2J";

    @Test
    void theTextOfARecordIsOneLine() {
        LogRecord record = new LogRecord(Level.WARNING, "task t: " + FORGED);
        assertThat(new LogFormat(false).formatMessage(record))
                .isEqualTo("task t: a\\n2026-01-01T00:00:00.000+0000 INFO    node: all is well\\x1b[2J");
    }

    @Test
    void theMessageOfAnExceptionBeginsNoLine() {
        LogRecord record = new LogRecord(Level.WARNING, "it failed");
        record.setThrown(new IllegalStateException(FORGED, new IllegalArgumentException("because")));
        String text = new LogFormat(false).format(record);
        assertThat(text).contains("\n\t2026-01-01T", "well\\x1b[2J\n\tat ", "\nCaused by: ").doesNotContain("\n2026");
    }

    @Test
    void atATerminalARecordIsFoldedAndItsFurtherLinesAreIndented() {
        String text = new LogFormat(true).format(new LogRecord(Level.WARNING, "word ".repeat(20) + "end"));
        assertThat(text).matches("\\d\\d:\\d\\d:\\d\\d WARNING( word){12}\n {9}(word ){8}end\n(?s).*");
    }
}
