package io.osmia.shell.internal.policy;

import io.osmia.model.PolicyTexts;
import io.osmia.shell.internal.cluster.Clusters;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.wire.osmia.ListPoliciesRequest;
import io.osmia.wire.swarmkit.KeyRotation;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code osmia policy shadow} and {@code enforce}. */
@Command
final class PolicyMode extends SessionCommand {

    @Parameters(paramLabel = "POLICY", description = "Name of the policy. It can be put in shadow mode before it is installed.")
    private String policy = "";

    private final boolean shadow;

    PolicyMode(NodeConnection session, boolean shadow) {
        super(session);
        this.shadow = shadow;
    }

    @Override
    protected void run() {
        if (!policy.matches("[\\w.-]{1,100}")) {
            throw Failure.usage("'" + policy + "' is not a valid name for a policy; see 'osmia policy ls'");
        }
        Clusters.update(session, Clusters.NAME, spec -> {
            Set<String> names = new TreeSet<>(PolicyTexts.inShadow(spec));
            if (!(shadow ? names.add(policy) : names.remove(policy))) {
                throw Failure.refused("policy " + policy
                        + (shadow ? " is already in shadow mode, in which it only records what it would refuse"
                                : " is already enforced"));
            }
            spec.getAnnotationsBuilder().removeLabels(PolicyTexts.SHADOW_LABEL);
            if (!names.isEmpty()) {
                spec.getAnnotationsBuilder().putLabels(PolicyTexts.SHADOW_LABEL, String.join(",", names));
            }
        }, KeyRotation.getDefaultInstance());
        if (session.policies().listPolicies(ListPoliciesRequest.getDefaultInstance()).getPoliciesList().stream()
                .noneMatch(known -> known.getName().equals(policy))) {
            Warning.print(session, "the mode is saved, but has no effect yet: no policy with the name " + policy
                    + " is installed at present");
        }
        session.out().println(policy);
    }
}
