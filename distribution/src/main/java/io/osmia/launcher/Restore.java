package io.osmia.launcher;

import io.osmia.ca.node.RestoredNode;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.UsageException;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.model.ObjectIds;
import io.osmia.raft.Backup;
import io.osmia.raft.node.OfflineRecovery;
import io.osmia.restic.ResticSnapshot;
import io.osmia.shell.offline.OfflineCommand;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.text.VisibleText;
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
    private final OfflineCommand.Restore given;
    private final Optional<byte[]> unlockKey;
    private final PrintStream out;

    Restore(Path stateDir, OfflineCommand.Restore given, Optional<byte[]> unlockKey, PrintStream out) {
        this.stateDir = stateDir;
        this.given = given;
        this.unlockKey = unlockKey;
        this.out = out;
    }

    void run() throws UsageException, IOException, InterruptedException {
        if (given.file.isEmpty() == given.restic.isEmpty() || (given.restic.isEmpty() && !given.from.isEmpty())) {
            throw new UsageException(
                    "needs the FILE that 'osmia cluster backup' wrote, or else --restic FILE [--from ID]");
        }
        if (given.restic.isEmpty()) {
            restore(Path.of(given.file));
            return;
        }
        Path folder = Files.createTempDirectory("osmia-restore");
        try {
            ResticSnapshot copy = StateCopies.fetch(given.restic, given.from, folder);
            out.println(VisibleText.line("fetched the backup of " + StateCopies.describe(copy)));
            restore(folder.resolve(ResticSnapshot.STATE_FILE));
        } finally {
            Files.deleteIfExists(folder.resolve(ResticSnapshot.STATE_FILE));
            Files.delete(folder);
        }
    }

    /**
     * Checks everything before it writes anything. The certificates are written last, because no node starts without
     * them.
     */
    private void restore(Path file) throws UsageException, IOException {
        Backup backup = Backup.open(file, keys(file));
        requireEmpty();
        RestoredNode node = RestoredNode.of(
                CertificateFolder.of(stateDir).folder(), backup.cluster(), unlockKey, newNodeId(), Instant.now());
        OfflineRecovery.restore(stateDir, backup, node.nodeId(), given.rehearsal);
        node.write();
        out.println("cluster " + backup.clusterId() + " is restored at store version " + backup.version() + ",");
        out.println("with node " + node.nodeId() + " as its only manager; start it with");
        out.println("  osmia node --state-dir " + stateDir);
        if (node.locked()) {
            out.println("and the unlock key from the time of the backup;");
        }
        out.println("then remove the nodes that are permanently gone: osmia node rm --force NODE");
        if (given.rehearsal) {
            out.println(
                    "this is a rehearsal: the cluster writes no backups, sends no alerts and orders no certificates");
        }
    }

    private List<AgeKey> keys(Path file) throws UsageException {
        String identityFile = given.identity;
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
