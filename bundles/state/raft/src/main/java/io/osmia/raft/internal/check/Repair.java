package io.osmia.raft.internal.check;

import io.osmia.roles.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;

/** The completion of a change to the log that a crash has interrupted. No acknowledged entry is lost by it. */
public sealed interface Repair permits TornTail, Repair.Replaced, Repair.Misnamed {

    Path file();

    /** The finding and the repair, for the log. */
    String description();

    void apply() throws IOException;

    /** A segment that the newest snapshot has replaced. Ratis would append to it, or refuse the gap behind it. */
    record Replaced(Path file) implements Repair {

        @Override
        public String description() {
            return "a snapshot has replaced this segment before a crash; it is deleted";
        }

        @Override
        public void apply() throws IOException {
            DurableFiles.delete(file);
        }
    }

    /**
     * The last segment, of which Ratis was cutting off entries that a new leader replaces: it shortens the file, then renames it.
     *
     * @param name the name that fits its content
     */
    record Misnamed(Path file, String name) implements Repair {

        @Override
        public String description() {
            return "a crash has interrupted the shortening of this segment; it is renamed to " + name;
        }

        @Override
        public void apply() throws IOException {
            DurableFiles.moveInto(file, file.resolveSibling(name));
        }
    }
}
