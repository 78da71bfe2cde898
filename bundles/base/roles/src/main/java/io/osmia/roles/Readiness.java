package io.osmia.roles;

import java.util.Optional;

/** Whether this manager accepts changes; used by the health service. */
public interface Readiness {

    /** Why changes are refused at the moment; empty when they are accepted. May access the disk. */
    Optional<String> trouble();
}
