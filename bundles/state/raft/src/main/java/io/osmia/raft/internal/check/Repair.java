package io.osmia.raft.internal.check;

import io.osmia.roles.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The completion of a change to the log that a crash has interrupted. No acknowledged entry is lost by it. */
public sealed interface Repair permits TornTail, Repair.Obsolete, Repair.FormerMembers, Repair.Misnamed {

    Path file();

    /** The finding and the repair, for the log. */
    String description();

    void apply() throws IOException;

    /** Ratis's file of members, when it is older than the newest snapshot. */
    record FormerMembers(Path file, Path copy) implements Repair {
        @Override
        public String description() {
            return "its members are older than the snapshot; they are replaced";
        }

        @Override
        public void apply() throws IOException {
            DurableFiles.write(file, Files.readAllBytes(copy));
        }
    }

    /** A file that does not fit the newest snapshot. Ratis would append to such a segment, or refuse the gap behind it. */
    record Obsolete(Path file, String reason) implements Repair {

        @Override
        public String description() {
            return reason + "; it is deleted";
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
