package io.osmia.network.internal.ports;

import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.overlay.Gateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Two rules in the FORWARD chain of iptables that accept the gateway's packets. Docker and ufw give that chain the policy DROP, which
 * no rule of another table can overrule. The two stand last, so DOCKER-USER and the operator's own rules decide first.
 * Each backend that gets them also gets the {@link LinkLocalExemption}.
 */
public final class ForwardChains {

    /** Lists the tables that the legacy backend has loaded. */
    static final Path LEGACY_TABLES = MachineFacts.NET.resolve("ip_tables_names");

    /**
     * Marks own rules that only the kernel still has, until the machine reboots. They are replaced, because a comment needs the kernel
     * module xt_comment, which RHEL 10 often lacks.
     */
    private static final String FORMER_COMMENT = "-m comment --comment osmia";

    private static final List<String> RULES = Stream.of("-i", "-o")
            .map(side -> "-A FORWARD " + side + " " + Gateway.MACHINE_LINK + " -j ACCEPT")
            .toList();

    /** Matches the jumps to the operator's rules. ufw appends its own when it is enabled, which may be after the node's start. */
    private static final Pattern OPERATOR = Pattern.compile("-A FORWARD -j (DOCKER-USER|ufw-before-forward)");

    /** Matches a catch-all rule that refuses the remaining packets. */
    private static final Pattern FINAL = Pattern.compile("-A FORWARD -j (DROP|REJECT.*|ufw-after-logging-forward)");

    private final Machine machine;
    private final Path legacyTables;

    /** The generation of the nftables rules in which the two rules were last seen in place. */
    private OptionalInt verified = OptionalInt.empty();

    /** @param legacyTables as {@link #LEGACY_TABLES} */
    ForwardChains(Machine machine, Path legacyTables) {
        this.machine = machine;
        this.legacyTables = legacyTables;
    }

    public static boolean legacyInUse(Path tables) throws IOException {
        return Files.exists(tables) && Files.readAllLines(tables).contains("filter");
    }

    /**
     * The iptables programs that get the rules. The machine's default backend gets them even while its chain is empty,
     * since Docker may start later. The other backend gets them only when it is in use: querying the legacy one would
     * load its kernel modules.
     */
    private List<String> programs() throws IOException, InterruptedException {
        List<String> programs = new ArrayList<>();
        String version = machine.shows("iptables", "--version").toLowerCase(Locale.ROOT);
        if (!version.isEmpty()) {
            programs.add("iptables");
        }
        if (version.contains("nf_tables")) {
            if (legacyInUse(legacyTables)) {
                programs.add("iptables-legacy");
            }
        } else if (machine.succeeds("nft", "list", "chain", "ip", "filter", "FORWARD") && machine.has("iptables-nft")) {
            programs.add("iptables-nft");
        }
        return programs;
    }

    /** Starts no program while the kernel reports no change. The legacy backend reports none, so it is read each time. */
    void keep() throws IOException, InterruptedException {
        OptionalInt generation = machine.rulesGeneration();
        if (generation.isEmpty() || !generation.equals(verified) || legacyInUse(legacyTables)) {
            verified = repair() ? generation : OptionalInt.empty();
        }
    }

    /** Returns whether the rules were in place already. */
    private boolean repair() throws IOException, InterruptedException {
        List<String> programs = programs();
        boolean intact = !programs.isEmpty();
        for (String program : programs) {
            String chain = chain(program);
            List<String> rules = rules(chain);
            int end = (int) rules.stream().takeWhile(FINAL.asMatchPredicate().negate()).count();
            List<String> effective = rules.subList(0, end);
            intact &= inPlace(effective);
            if (!chain.isEmpty() && !inPlace(effective)) {
                if (rules.stream().skip(end).anyMatch(ForwardChains::isOwn)) {
                    delete(program, rules);
                    effective = effective.stream().filter(rule -> !isOwn(rule)).toList();
                }
                int position = effective.size();
                for (String rule : RULES) {
                    run(program, rule.replace("-A FORWARD", "-I FORWARD " + ++position));
                }
                // Only now, so that traffic never stops. Of equal rules, iptables deletes the first.
                delete(program, effective);
            }
            intact &= new LinkLocalExemption(machine, program).repair();
        }
        return intact;
    }

    /**
     * Whether the two rules follow those of the operator. Other rules that were appended later may stay behind them.
     *
     * @param rules those before any catch-all refusal
     */
    private static boolean inPlace(List<String> rules) {
        return rules.stream().filter(ForwardChains::isOwn).toList().equals(RULES)
                && rules.stream().dropWhile(rule -> !isOwn(rule)).noneMatch(OPERATOR.asMatchPredicate());
    }

    /**
     * Lists the FORWARD chain. Empty when iptables cannot read a chain that nft has written; {@code Firewall} suggests
     * commands for that case.
     */
    private String chain(String program) throws InterruptedException {
        return machine.shows(program, "--wait", "10", "-S", "FORWARD");
    }

    private static boolean isOwn(String rule) {
        return RULES.contains(rule) || rule.contains(FORMER_COMMENT);
    }

    private static List<String> rules(String chain) {
        return chain.lines().filter(line -> line.startsWith("-A ")).toList();
    }

    /** Deletes the node's rules by content, since a concurrent change by Docker would shift their numbers. */
    private void delete(String program, List<String> rules) throws IOException, InterruptedException {
        for (String rule : rules) {
            if (isOwn(rule)) {
                run(program, rule.replaceFirst("-A", "-D"));
            }
        }
    }

    private void run(String program, String words) throws IOException, InterruptedException {
        machine.run((program + " --wait 10 " + words).split(" "));
    }

    void remove() throws IOException, InterruptedException {
        for (String program : programs()) {
            delete(program, rules(chain(program)));
            new LinkLocalExemption(machine, program).remove();
        }
    }
}
