package io.osmia.plugins.internal.install;

import java.util.Optional;

/** The outcome of a scan for one jar. */
sealed interface InstallOutcome {

    /** Why the jar is not active; empty when it is. */
    default Optional<String> obstacle() {
        return switch (this) {
            case Installed() -> Optional.empty();
            case Unchanged() -> Optional.empty();
            case Refused(String reason) -> Optional.of(reason);
            case PassedOver(String reason) -> Optional.of(reason);
        };
    }

    /** The jar has become active. */
    record Installed() implements InstallOutcome {}

    /** The jar was already active. */
    record Unchanged() implements InstallOutcome {}

    /** The jar was refused; the active version stays. */
    record Refused(String reason) implements InstallOutcome {}

    /** The jar was not tried, so nothing is known about its validity. */
    record PassedOver(String reason) implements InstallOutcome {}
}
