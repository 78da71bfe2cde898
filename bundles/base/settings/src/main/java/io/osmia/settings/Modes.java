package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.ServiceSpec.ModeCase;
import java.util.Set;

/** The modes of the services that can have a setting. */
public enum Modes {
    ALL("", ModeCase.values()),
    REPLICATED("only a replicated service can have this label", ModeCase.REPLICATED),
    NO_JOBS("a job cannot have this label", ModeCase.REPLICATED, ModeCase.GLOBAL, ModeCase.MODE_NOT_SET),
    JOBS("it needs the mode replicated-job or global-job", ModeCase.REPLICATED_JOB, ModeCase.GLOBAL_JOB);

    final String refusal;

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<ModeCase> modes;

    Modes(String refusal, ModeCase... modes) {
        this.refusal = refusal;
        this.modes = Set.of(modes);
    }

    boolean include(ServiceSpec spec) {
        return modes.contains(spec.getModeCase());
    }
}
