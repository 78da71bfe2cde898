package io.osmia.roles;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Optional;

/** Asks the executors of this node about a submitted spec. The agent provides this service. Thread-safe; calls plugins. */
public interface ExecutorValidation {
    /** The executor that could never run the spec, and why. */
    record Refused(String kind, String version, String reason) {}

    /** Empty too if the node has no executor for the spec, or if its check fails. */
    Optional<Refused> refusal(ServiceSpec spec);
}
