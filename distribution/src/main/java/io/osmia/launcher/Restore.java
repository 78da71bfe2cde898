package io.osmia.launcher;

import io.osmia.ca.RestoredNode;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.UsageException;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.model.ObjectIds;
import io.osmia.raft.Backup;
import io.osmia.raft.OfflineRecovery;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code osmia cluster restore}: restores a backup into a state directory, as a cluster with one manager. */
final class Restore {

    /** Files that show that a node has used the directory. */
    private static final List<String> LIFE = List.of("raft", "worker/tasks", "state.json");

    private final Path stateDir;
    private final Path file;
    private final String identityFile;
    private final Optional<byte[]> unlockKey;
    private final PrintStream out;

    /** @param identityFile a key file of age; may be empty */
    Restore(Path stateDir, Path file, String identityFile, Optional<byte[]> unlockKey, PrintStream out) {
        this.stateDir = stateDir;
        this.file = file;
        this.identityFile = identityFile;
        this.unlockKey = unlockKey;
        this.out = out;
    }

    /**
     * Checks everything before it writes anything. The certificates are written last, because no node starts without
     * them.
     */
    void run() throws UsageException, IOException {
        Backup backup = Backup.open(file, keys());
        requireEmpty();
        RestoredNode node = RestoredNode.of(
                CertificateFolder.of(stateDir).folder(), backup.cluster(), unlockKey, newNodeId(), Instant.now());
        OfflineRecovery.restore(stateDir, backup, node.nodeId(), false);
        node.write();
        out.println("cluster " + backup.clusterId() + " is restored at store version " + backup.version() + ",");
        out.println("with node " + node.nodeId() + " as its only manager; start it with");
        out.println("  osmia node --state-dir " + stateDir);
        if (node.locked()) {
            out.println("and the unlock key from the time of the backup;");
        }
        out.println("then remove the nodes that are gone for good: osmia node rm --force NODE");
    }

    private List<AgeKey> keys() throws UsageException {
        try {
            return identityFile.isEmpty() ? BackupFile.keys(file, unlockKey)
                    : AgeKey.identities(TextFile.text(Path.of(identityFile)));
        } catch (IOException e) {
            throw new UsageException(FileErrors.text(identityFile, e));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private void requireEmpty() throws UsageException, IOException {
        List<String> found = new ArrayList<>();
        for (String name : LIFE) {
            if (holds(stateDir.resolve(name))) {
                found.add(name);
            }
        }
        if (!found.isEmpty()) {
            throw new UsageException(
                    stateDir + " is or was the state directory of a node (it holds " + String.join(", ", found)
                            + "); restore into one that is empty, or holds certificates/ alone");
        }
    }

    /** Whether the path has content: some folders are created empty before the node belongs to a cluster. */
    private static boolean holds(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.findAny().isPresent();
        }
    }

    private static String newNodeId() {
        byte[] random = new byte[17];
        new SecureRandom().nextBytes(random);
        return ObjectIds.of(random);
    }
}
