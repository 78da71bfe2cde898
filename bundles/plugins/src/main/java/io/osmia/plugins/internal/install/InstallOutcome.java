package io.osmia.plugins.internal.install;

import java.util.Optional;

/** What came of a jar in one of the folders when it was looked at. */
sealed interface InstallOutcome {

    /** Why it is not the active one of its name; empty when it is. */
    default Optional<String> obstacle() {
        return switch (this) {
            case Installed() -> Optional.empty();
            case Unchanged() -> Optional.empty();
            case Refused(String reason) -> Optional.of(reason);
            case PassedOver(String reason) -> Optional.of(reason);
        };
    }

    /** It is the active one of its name from now on. */
    record Installed() implements InstallOutcome {}

    /** It was the active one already. */
    record Unchanged() implements InstallOutcome {}

    /** It is not let in; what was active before stays. */
    record Refused(String reason) implements InstallOutcome {}

    /** It was not its turn, which says nothing about the jar. */
    record PassedOver(String reason) implements InstallOutcome {}
}
