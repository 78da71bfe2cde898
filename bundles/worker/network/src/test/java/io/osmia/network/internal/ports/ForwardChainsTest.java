package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwardChainsTest {

    private static final String IN = "FORWARD -i osm0 -j ACCEPT";
    private static final String OUT = IN.replace("-i", "-o");
    private static final String USER = "FORWARD -j DOCKER-USER";

    @TempDir
    private Path dir;

    /** The iptables commands that change a machine which has these rules in each backend. */
    private List<String> changes(String... rules) throws Exception {
        List<String> changes = new ArrayList<>();
        new ForwardChains((input, command) -> {
            if (command.contains("--version")) {
                return "iptables v1.8.9 (nf_tables)";
            }
            if (command.contains("-S")) {
                return "-P FORWARD DROP\n"
                        + String.join("", Arrays.stream(rules).filter(rule -> rule.startsWith(command.getLast()))
                                .map(rule -> "-A " + rule + "\n").toList());
            }
            changes.add(String.join(" ", command).replace(" --wait 10", ""));
            return "";
        }, dir.resolve("tables")).keep();
        return changes;
    }

    /** Counts the listings of its chain. */
    private static final class CountingMachine implements Machine {
        String chain = "-A " + IN + "\n-A " + OUT;
        int generation;
        int listings;

        @Override
        public String run(String input, List<String> command) {
            listings += command.getLast().equals("FORWARD") ? 1 : 0;
            return command.contains("--version") ? "nf_tables" : chain;
        }

        @Override
        public OptionalInt rulesGeneration() {
            return OptionalInt.of(generation);
        }
    }

    @Test
    void theChainIsReadAgainOnlyIfItMayHaveChanged() throws Exception {
        CountingMachine machine = new CountingMachine();
        ForwardChains chains = new ForwardChains(machine, dir.resolve("tables"));
        chains.keep();
        chains.keep();
        assertThat(machine.listings).isEqualTo(1);

        machine.generation++;
        chains.keep();
        assertThat(machine.listings).isEqualTo(2);

        Files.writeString(dir.resolve("tables"), "filter\n");
        chains.keep();
        assertThat(machine.listings).isEqualTo(4);
    }

    @Test
    void aFailedListingIsRepeated() throws Exception {
        CountingMachine machine = new CountingMachine();
        machine.chain = "";
        ForwardChains chains = new ForwardChains(machine, dir.resolve("tables"));
        chains.keep();
        chains.keep();
        assertThat(machine.listings).isEqualTo(2);
    }

    private static String inserted(String rule, int position) {
        return "iptables -I " + rule.replace("FORWARD", "FORWARD " + position);
    }

    @Test
    void theRulesStandBehindDockerUserAndBeforeAFinalRefusal() throws Exception {
        assertThat(changes(USER, "FORWARD -j REJECT --reject-with icmp-host-prohibited"))
                .containsExactly(inserted(IN, 2), inserted(OUT, 3));
        assertThat(changes(USER, IN, OUT, "FORWARD -j LATER")).isEmpty();
    }

    @Test
    void rulesWithACommentAreReplaced() throws Exception {
        String former = IN.replace("osm0", "osm0 -m comment --comment osmia");
        assertThat(changes(former, USER)).containsExactly(inserted(IN, 3), inserted(OUT, 4), "iptables -D " + former);
    }

    @Test
    void theRulesMoveBehindThoseOfUfwWithoutAGap() throws Exception {
        assertThat(changes(IN, OUT, "FORWARD -j ufw-before-forward", "FORWARD -j ufw-after-logging-forward"))
                .containsExactly(inserted(IN, 4), inserted(OUT, 5), "iptables -D " + IN, "iptables -D " + OUT);
    }

    @Test
    void theRulesMoveBeforeARefusal() throws Exception {
        assertThat(changes(IN, "FORWARD -j DROP", OUT))
                .containsExactly("iptables -D " + IN, "iptables -D " + OUT, inserted(IN, 1), inserted(OUT, 2));
    }

    @Test
    void theLegacyBackendGetsThemWhenItIsInUse() throws Exception {
        Files.writeString(dir.resolve("tables"), "nat\nfilter\n");
        assertThat(changes()).extracting(change -> change.split(" ", 2)[0])
                .containsExactly("iptables", "iptables", "iptables-legacy", "iptables-legacy");
    }

    /** RHEL 10 has the matches of iptables, such as xt_comment, in a package that is often absent. */
    @Test
    void theRulesNeedNoMatchModule() throws Exception {
        assertThat(changes()).hasSize(2).noneMatch(change -> change.contains(" -m "));
    }

    @Test
    void theGatewayIsExemptOnlyWhileARuleRestrictsLinkLocalOutput() throws Exception {
        String operators = "OUTPUT -p tcp -m tcp --dport 25 -j DROP";
        String cloud = "OUTPUT -d 169.254.0.0/16 -j InstanceServices";
        String exemption = "OUTPUT -d 169.254.111.115/32 -j ACCEPT";
        String insertion = "iptables -I OUTPUT 2 -d 169.254.111.115/32 -j ACCEPT";

        assertThat(changes(IN, OUT, operators)).isEmpty();
        assertThat(changes(IN, OUT, operators, cloud)).containsExactly(insertion);
        assertThat(changes(IN, OUT, operators, exemption, cloud)).isEmpty();
        assertThat(changes(IN, OUT, operators, cloud, exemption)).containsExactly("iptables -D " + exemption,
                insertion);
        assertThat(changes(IN, OUT, exemption)).containsExactly("iptables -D " + exemption);
    }
}
