package io.osmia.text;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;

/** Control characters in untrusted text are made visible for terminals and logs. */
class VisibleTextTest {

    private static final String ESC = "\u001b";

    @Test
    void aLineStaysOneAndCommandsNothing() {
        assertThat(VisibleText.line("a\nb\r\tc" + ESC + "[2Jd\u009b31me\u202ef\u007f\0\u2028"))
                .isEqualTo("a\\nb\\r\\tc\\x1b[2Jd\\x9b31me\\u202ef\\x7f\\x00\\u2028");
    }

    @Test
    void lettersOfAllKindsStay() {
        String text = "Zoë 蜜蜂 🐝 שלום \\n $1 👩‍🚀";
        assertThat(VisibleText.line(text)).isEqualTo(text);
        assertThat(VisibleText.coloured(text)).isEqualTo(text);
    }

    @Test
    void aMessageHasBlanksForBreaks() {
        assertThat(VisibleText.message("no such image:\r\nx" + ESC + "\n")).isEqualTo("no such image: x\\x1b");
    }

    @Test
    void linesKeepTheirBreaksAndTabs() {
        assertThat(VisibleText.lines("a:\n\tb\r\n" + ESC + "c")).isEqualTo("a:\n\tb\\r\n\\x1bc");
    }

    @Test
    void coloursStayAndEndWithTheLine() {
        assertThat(VisibleText.coloured("a\t" + ESC + "[1;31mred" + ESC + "[2J" + ESC + "]0;title\u0007"))
                .isEqualTo("a\t" + ESC + "[1;31mred\\x1b[2J\\x1b]0;title\\x07" + ESC + "[0m");
    }
}
