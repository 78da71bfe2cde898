package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** The roles whose connections only one task gets (rule 5.17). */
public final class ExclusiveRoles {

    private static final List<String> USUAL_NAMES = List.of("primary", "master", "leader");

    private ExclusiveRoles() {}

    static Optional<String> problem(List<String> roles, ServiceSpec spec) {
        for (String role : roles) {
            if (!ProbeLabels.roles(spec.getTask()).containsKey(role)) {
                return Optional.of("the service has no such role; add the label " + ProbeLabels.ROLE_PREFIX
                        + UnknownLabel.shortened(role));
            }
        }
        if (!roles.isEmpty() && ProbeLabels.readiness(spec.getTask()).isEmpty()) {
            return Optional.of(
                    "an exclusive role needs a readiness probe, to tell a starting task from a promoted one; add the label osmia.ready");
        }
        return Optional.empty();
    }

    /** Those of the label, which may be empty; without it, the service's roles with the usual names. */
    public static List<String> of(ServiceSpec spec) {
        return ServiceSettings.EXCLUSIVE_ROLES.find(spec).orElseGet(() -> USUAL_NAMES.stream()
                .filter(role -> spec.getTask().getContainer().containsLabels(ProbeLabels.ROLE_PREFIX + role)).toList());
    }
}
