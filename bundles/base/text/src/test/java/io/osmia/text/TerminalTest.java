package io.osmia.text;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;

class TerminalTest {

    @Test
    void messagesAreFoldedBetweenWordsAndCommandsStayWhole() {
        assertThat(Terminal.fold("no node's here; try 'osmia node ls' now", 20))
                .isEqualTo("no node's here; try\n'osmia node ls' now");
        assertThat(Terminal.fold("a 'much longer command' b", 10)).isEqualTo("a\n'much longer command'\nb");
        assertThat(Terminal.fold("it fits as it  is", 17)).isEqualTo("it fits as it  is");
    }
}
