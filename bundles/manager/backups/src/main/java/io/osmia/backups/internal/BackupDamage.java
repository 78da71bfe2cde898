package io.osmia.backups.internal;

import io.osmia.wire.osmia.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, also over a restart, that a verification has found the newest backup or copy damaged. The next backup ends that: it is read
 * back when it is written, and so is its copy. Thread-safe.
 */
final class BackupDamage {

    private static final Logger LOG = LoggerFactory.getLogger(BackupDamage.class);

    private final Path file;
    /** The path of the newest backup at the verification, and the finding; empty for none. */
    private volatile List<String> noted;

    BackupDamage(Path file) {
        this.file = file;
        this.noted = read(file);
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException none) {
            return List.of();
        }
    }

    /** Takes the results of a verification, each list with the oldest first. */
    synchronized void note(List<StoredBackup> own, List<StoredBackup> copies) {
        if (own.isEmpty()) {
            return;
        }
        noted = Stream.of(own, copies).filter(list -> !list.isEmpty()).map(List::getLast)
                .filter(newest -> !newest.getError().isEmpty())
                .findFirst()
                .map(damaged -> List.of(own.getLast().getPath(), damaged.getPath() + ": " + damaged.getError()))
                .orElse(List.of());
        try {
            if (noted.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.write(file, noted);
            }
        } catch (IOException e) {
            LOG.warn("backups: the result of the verification lasts only until this node restarts: {}", e.toString());
        }
    }

    /** The finding; empty if there is none, or if a backup was written since. */
    String of(List<StoredBackup> own) {
        List<String> last = noted;
        return last.size() > 1 && !own.isEmpty() && own.getLast().getPath().equals(last.getFirst()) ? last.get(1) : "";
    }
}
