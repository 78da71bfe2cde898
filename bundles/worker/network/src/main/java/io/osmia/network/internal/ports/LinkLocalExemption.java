package io.osmia.network.internal.ports;

import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.overlay.Gateway;
import java.io.IOException;
import java.util.List;

/**
 * Exempts the gateway's address from a rule in the OUTPUT chain for all link-local addresses. Oracle Cloud's images protect the cloud's
 * services with such a rule, which would also cut the machine off from its published ports and its tasks.
 *
 * @param program the iptables of one backend
 */
record LinkLocalExemption(Machine machine, String program) {

    private static final String RESTRICTION = "-A OUTPUT -d 169.254.0.0/16 ";

    /** The rule cannot name the gateway's link: this chain sees the interface that a packet had before its DNAT. */
    private static final String RULE = "-d " + Gateway.ADDRESS + "/32 -j ACCEPT";
    private static final String LISTED = "-A OUTPUT " + RULE;

    /** Inserts the rule right before the restriction, so earlier rules still decide first. Returns whether nothing had to change. */
    boolean repair() throws IOException, InterruptedException {
        List<String> rules = rules();
        List<String> earlier = rules.stream().takeWhile(rule -> !rule.startsWith(RESTRICTION)).toList();
        boolean restricted = earlier.size() < rules.size();
        if (restricted == earlier.contains(LISTED)) {
            return true;
        }
        remove();
        if (restricted) {
            run("-I OUTPUT " + (earlier.size() + 1));
        }
        return false;
    }

    void remove() throws IOException, InterruptedException {
        if (rules().contains(LISTED)) {
            run("-D OUTPUT");
        }
    }

    private List<String> rules() throws InterruptedException {
        return machine.shows(program, "--wait", "10", "-S", "OUTPUT").lines().filter(line -> line.startsWith("-A "))
                .toList();
    }

    private void run(String change) throws IOException, InterruptedException {
        machine.run((program + " --wait 10 " + change + " " + RULE).split(" "));
    }
}
