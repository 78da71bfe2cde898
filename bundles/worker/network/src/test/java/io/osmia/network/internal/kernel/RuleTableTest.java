package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RuleTableTest {

    private static RuleTable table(String... backends) {
        return new RuleTable("t", "  frame\n", Map.of("s", backends.length == 0
                ? Part.of(List.of(new Element("idle", "10.0.0.2")))
                : new Part(List.of(new Element("vips", "10.0.0.2", "goto s")),
                        List.of("dnat to " + RuleTable.roundRobin(List.of(backends))))));
    }

    @Test
    void aReplacementIsOneTransaction() {
        assertThat(table("10.0.0.7").replacement()).isEqualTo("""
                table ip t
                delete table ip t
                table ip t {
                  frame
                }
                add chain ip t s
                flush chain ip t s
                add rule ip t s dnat to numgen inc mod 1 map { 0 : 10.0.0.7 }
                add element ip t vips { 10.0.0.2 : goto s }
                """);
    }

    @Test
    void onlyDifferencesAreWritten() {
        assertThat(table("10.0.0.7").changeFrom(table("10.0.0.7"))).isEmpty();
        assertThat(table("10.0.0.7", "10.0.0.8").changeFrom(table("10.0.0.7"))).isEqualTo("""
                add chain ip t s
                flush chain ip t s
                add rule ip t s dnat to numgen inc mod 2 map { 0 : 10.0.0.7, 1 : 10.0.0.8 }
                """);
    }

    @Test
    void aChainIsDeletedAfterTheElementThatLeadsToIt() {
        assertThat(table().changeFrom(table("10.0.0.7"))).isEqualTo("""
                delete element ip t vips { 10.0.0.2 }
                add element ip t idle { 10.0.0.2 }
                delete chain ip t s
                """);
    }

    @Test
    void aKeyPassesFromOnePartToAnother() {
        RuleTable before = new RuleTable("t", "", Map.of("b", Part.of(List.of(new Element("m", "80", "1")))));
        RuleTable after = new RuleTable("t", "",
                Map.of("a", Part.of(List.of(new Element("m", "80", "2"), new Element("m", "81", "2")))));
        assertThat(after.changeFrom(before))
                .isEqualTo("delete element ip t m { 80 }\nadd element ip t m { 80 : 2, 81 : 2 }\n");
    }
}
