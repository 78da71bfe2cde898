package io.osmia.shell.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Timestamp;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading and writing of ages, durations and sizes. */
class TextTest {

    @ParameterizedTest
    @CsvSource({
        "0, just now",
        "1, 1 second ago",
        "59, 59 seconds ago",
        "60, 1 minute ago",
        "119, 1 minute ago",
        "120, 2 minutes ago",
        "3600, 1 hour ago",
        "7200, 2 hours ago",
        "172800, 2 days ago",
        "1209600, 2 weeks ago",
        "5184000, 2 months ago",
        "63072000, 2 years ago",
        "-5, just now"
    })
    void agesAreForPeople(long seconds, String expected) {
        Instant now = Instant.ofEpochSecond(2_000_000_000L);
        Timestamp then =
                Timestamp.newBuilder().setSeconds(now.getEpochSecond() - seconds).build();
        assertThat(Age.of(then, now)).isEqualTo(expected);
    }

    @Test
    void aLongLineGoesOnBelowItsText() {
        assertThat(printed(20, "name : ", "a few words about it")).isEqualTo("name : a few words\n       about it\n");
        assertThat(printed(20, "name : ", "sixteen-letters.")).isEqualTo("name :\n    sixteen-letters.\n");
        assertThat(printed(27, "name : ", "a few words about it")).isEqualTo("name : a few words about it\n");
        assertThat(printed(20, "name : ", "")).isEqualTo("name :\n");
    }

    private static String printed(int columns, String start, String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Words.print(new AtTerminal.Screen(bytes, true, () -> columns), start, text);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
