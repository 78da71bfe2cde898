package io.osmia.agent.internal.journal;

import io.osmia.model.Gcm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import javax.crypto.SecretKey;

/** Journals with one key, as the starts of one node have. */
public final class Journals {

    private static final SecretKey KEY = Gcm.newKey();

    private Journals() {}

    public static TaskJournal in(Path directory) throws IOException {
        return in(directory, Instant.EPOCH);
    }

    public static TaskJournal in(Path directory, Instant reboot) throws IOException {
        return new TaskJournal(directory, KEY, reboot);
    }
}
