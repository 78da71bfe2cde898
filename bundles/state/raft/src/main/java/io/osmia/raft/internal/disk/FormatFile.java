package io.osmia.raft.internal.disk;

import io.osmia.os.DurableFiles;
import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/** The file {@code format}: the feature level that a build needs to open the state directory (rule 8.9.5). */
public final class FormatFile {

    /**
     * The format that this version writes; it reads this and all before. It equals the feature level, whose class the launcher
     * does not have.
     */
    public static final int CURRENT = 9;

    private final Path file;

    public FormatFile(Path stateDir) {
        this.file = stateDir.resolve("format");
    }

    /**
     * The format number, or empty when there is no file.
     *
     * @throws StateException when it is newer than this version understands
     */
    public OptionalInt check() {
        if (!Files.exists(file)) {
            return OptionalInt.empty();
        }
        int found = read();
        if (found > CURRENT) {
            throw new StateException(
                    file,
                    "the state directory is of format " + found + ", this version of osmia knows formats up to "
                            + CURRENT + "; start it with the version that wrote it, or a newer one");
        }
        return OptionalInt.of(found);
    }

    private int read() {
        String text = "";
        try {
            text = Files.readString(file).strip();
            int found = Integer.parseInt(text);
            if (found < 1) {
                throw new StateException(file, "'" + text + "' is no format number");
            }
            return found;
        } catch (IOException e) {
            throw new StateException(file, "cannot be read: " + e.getMessage(), e);
        } catch (NumberFormatException e) {
            throw new StateException(file, "'" + text + "' is no format number", e);
        }
    }

    public void write() {
        try {
            DurableFiles.write(file, CURRENT + "\n");
        } catch (IOException e) {
            throw new StateException(file, "cannot be written: " + e.getMessage(), e);
        }
    }
}
