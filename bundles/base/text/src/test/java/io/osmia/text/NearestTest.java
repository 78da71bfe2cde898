package io.osmia.text;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Suggestions for a mistyped word. */
class NearestTest {

    private static final List<String> WORDS = List.of("service", "node", "ls", "inspect", "--replicas", "web");

    @Test
    void oneSlipInThreeLettersIsForgiven() {
        assertThat(Nearest.to("servcie", WORDS)).contains("service");
        assertThat(Nearest.to("nod", WORDS)).contains("node");
        assertThat(Nearest.to("WBE", WORDS)).contains("web");
        assertThat(Nearest.to("--replica", WORDS)).contains("--replicas");
        assertThat(Nearest.to("insepct", WORDS)).contains("inspect");
    }

    @Test
    void aWordThatIsFarFromAllIsNotGuessed() {
        assertThat(Nearest.to("foo", WORDS)).isEmpty();
        assertThat(Nearest.to("l", WORDS)).isEmpty();
        assertThat(Nearest.to("", WORDS)).isEmpty();
        assertThat(Nearest.question("foo", WORDS)).isEmpty();
    }

    @Test
    void theNearestIsTakenThenTheFirstByName() {
        assertThat(Nearest.to("wwb", List.of("wwc", "wwa"))).contains("wwa");
        assertThat(Nearest.to("web-12", List.of("web-34", "web-13"))).contains("web-13");
    }
}
