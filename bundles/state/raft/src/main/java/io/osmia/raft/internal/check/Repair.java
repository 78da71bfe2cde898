package io.osmia.raft.internal.check;

import io.osmia.os.DurableFiles;
import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** The completion of a change to the log that a crash or a full disk has interrupted. No acknowledged entry is lost by it. */
public sealed interface Repair
        permits TornTail, Repair.Obsolete, Repair.FormerMembers, Repair.Misnamed, Repair.LostVote {

    Path file();

    /** The finding and the repair, for the log. */
    String description();

    void apply() throws IOException;

    /** @throws StateException when the repair fails */
    default void carryOut() {
        try {
            apply();
        } catch (IOException e) {
            throw new StateException(file(), "cannot be repaired: " + e.getMessage(), e);
        }
    }

    /** Ratis's file of members, when it is empty or older than the newest snapshot. */
    record FormerMembers(Path file, LogEntryProto members) implements Repair {

        @Override
        public String description() {
            return "its members are lost or outdated; they are replaced by those of entry " + members.getIndex();
        }

        @Override
        public void apply() throws IOException {
            DurableFiles.write(file, members.toByteArray());
        }
    }

    /**
     * The term and the vote, when a failed write has left their file empty. The member may have voted in later terms than its
     * log knows, so it skips more terms than elections can have used.
     *
     * @param logTerm the term of the last entry
     */
    record LostVote(GroupFiles group, long logTerm) implements Repair {

        /**
         * A term without an entry is a failed election after a successful pre-vote; so many would take a day. The versions of log
         * keys leave room for 4 million terms.
         */
        private static final long SKIPPED_TERMS = 100_000;

        @Override
        public Path file() {
            return group.vote();
        }

        @Override
        public String description() {
            return "a failed write has lost the vote; this manager skips all terms in which it may have voted";
        }

        @Override
        public void apply() throws IOException {
            group.writeVote(logTerm + SKIPPED_TERMS, "nobody");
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
