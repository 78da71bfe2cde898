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
 * Remembers, also over a restart, that a verification has found the newest backup or copy damaged. The next backup or copy ends
 * that, since each is read back when it is written. Thread-safe.
 */
final class BackupDamage {

    private static final Logger LOG = LoggerFactory.getLogger(BackupDamage.class);

    private final Path file;
    /** The path of the newest backup at the verification, and the finding, which begins with the damaged path; empty for none. */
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
        store();
    }

    /** Call it when the copies of this backup have succeeded. */
    synchronized void copied(String backup) {
        if (!noted.isEmpty() && !noted.getFirst().equals(backup)) {
            noted = List.of();
            store();
        }
    }

    private void store() {
        try {
            if (noted.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.write(file, noted);
            }
        } catch (IOException e) {
            LOG.warn("backups: the result of the verification could not be saved, and is lost when this node"
                    + " restarts: {}", e.toString());
        }
    }

    /**
     * The finding; empty if there is none, or if the damaged file has a successor.
     *
     * @param copies whether this manager makes the copies
     */
    String of(List<StoredBackup> own, boolean copies) {
        List<String> last = noted;
        if (last.size() < 2 || own.isEmpty()) {
            return "";
        }
        boolean isOfCopy = !last.get(1).startsWith(last.getFirst() + ": ");
        boolean isOpen = isOfCopy ? copies : own.getLast().getPath().equals(last.getFirst());
        return isOpen ? last.get(1) : "";
    }
}
