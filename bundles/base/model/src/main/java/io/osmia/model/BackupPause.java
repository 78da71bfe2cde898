package io.osmia.model;

import java.time.Duration;

/** The pause of the writers during a backup (rule 4.9.22). */
public final class BackupPause {

    /** After this time a node lets its tasks continue in any case. */
    public static final Duration LIMIT = Duration.ofSeconds(5);

    private BackupPause() {}
}
