package io.osmia.importer;

import io.osmia.wire.swarmkit.StoreSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The committed state of a swarm.
 *
 * @param objects all objects except tasks; secrets include their data
 * @param lastNodes by the id of a service, the ids of the nodes on which its slots have run last
 * @param warnings parts of the directory that were skipped without making the state inconsistent
 */
public record Swarm(StoreSnapshot objects, Map<String, List<String>> lastNodes, List<String> warnings) {

    public Swarm {
        lastNodes = Map.copyOf(lastNodes);
        warnings = List.copyOf(warnings);
    }

    /**
     * Reads the newest snapshot and the log after it. Opens files for reading only.
     *
     * @param directory the state directory of a manager, such as {@code /var/lib/docker/swarm}, or Docker's data root
     * @param unlockKey the 32 bytes of the unlock key; ignored if the swarm is not locked
     * @throws UnreadableSwarmException if the directory is incomplete, damaged, or locked with another key
     */
    public static Swarm read(Path directory, byte @Nullable [] unlockKey) throws IOException {
        if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
            throw new UnreadableSwarmException(directory + " is not a directory; if it is an archive, unpack it first");
        }
        Path state = Files.isDirectory(directory.resolve("swarm")) ? directory.resolve("swarm") : directory;
        LogKeys keys = LogKeys.read(state.resolve("certificates/swarm-node.key"), unlockKey);
        List<String> warnings = new ArrayList<>();
        Replay replay = new Replay(keys, warnings::add);
        SnapshotFiles.restoreNewest(state.resolve("raft/snap-v3-encrypted"), replay, warnings::add);
        WalFiles.replay(state.resolve("raft/wal-v3-encrypted"), replay, warnings::add);
        return new Swarm(replay.finish(), replay.lastNodes(), warnings);
    }

    /** The names of the stacks, sorted. */
    public List<String> stacks() {
        return StackSelection.names(objects);
    }

    /** Omits the objects, because they hold secrets. */
    @Override
    public String toString() {
        return "Swarm" + warnings;
    }
}
