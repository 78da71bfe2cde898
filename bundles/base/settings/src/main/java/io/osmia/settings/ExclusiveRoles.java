package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** The checks of the label {@code osmia.exclusive-roles}, and the advice to use it (rule 5.17). */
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
            return Optional.of("without a readiness probe, a start looks like a promotion; add the label osmia.ready");
        }
        return Optional.empty();
    }

    /**
     * The warning for a change that gives new tasks a role which sounds exclusive. A service with the label has made its choice.
     *
     * @param before the default instance for a new service
     */
    public static Optional<String> advice(ServiceSpec before, ServiceSpec after) {
        if (ServiceSettings.EXCLUSIVE_ROLES.isSet(after) || before.getTask().equals(after.getTask())) {
            return Optional.empty();
        }
        return USUAL_NAMES.stream().filter(ProbeLabels.roles(after.getTask())::containsKey).findFirst()
                .map(role -> "all tasks of " + after.getAnnotations().getName() + " that claim the role " + role
                        + " get its connections; if only one may, set the label osmia.exclusive-roles=" + role);
    }
}
