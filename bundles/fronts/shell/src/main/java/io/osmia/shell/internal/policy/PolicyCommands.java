package io.osmia.shell.internal.policy;

import io.osmia.shell.internal.command.Entry;
import io.osmia.wire.osmia.PolicyFinding;
import java.util.List;

/** {@code osmia policy}. */
public final class PolicyCommands {

    public static final Entry GROUP = Entry.group("policy", "List and test admission policies.",
            List.of(
                    Entry.command("ls", PolicyLs::new).calling("Policies/ListPolicies"),
                    Entry.command("check", PolicyCheckCommand::new).calling("Policies/CheckPolicies"),
                    Entry.command("log", PolicyLog::new).calling("Policies/ListPolicies"),
                    Entry.described("shadow", "Put a policy in shadow mode: it only records what it would refuse.",
                            session -> new PolicyMode(session, true))
                            .calling("Control/UpdateCluster"),
                    Entry.described("enforce", "Enforce a policy that is in shadow mode.",
                            session -> new PolicyMode(session, false))
                            .calling("Control/UpdateCluster")));

    private PolicyCommands() {}

    static String effect(PolicyFinding finding) {
        return (finding.getRefuses() ? "refusal" : "warning") + (finding.getShadow() ? " (shadow)" : "");
    }
}
