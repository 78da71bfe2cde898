package io.osmia.launcher;

import io.osmia.ca.node.OfflineKeys;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.UsageException;
import io.osmia.raft.OfflineState;
import io.osmia.raft.node.OfflineRecovery;
import io.osmia.roles.LogKeys;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * {@code osmia cluster recover}: repairs the vote and the members of a stopped manager. A dry run changes nothing, and also shows
 * the data with which the manager would continue alone.
 */
final class Recover {

    private final Path stateDir;
    private final Optional<byte[]> unlockKey;
    private final PrintStream out;

    Recover(Path stateDir, Optional<byte[]> unlockKey, PrintStream out) {
        this.stateDir = stateDir;
        this.unlockKey = unlockKey;
        this.out = out;
    }

    void run(boolean dryRun) throws UsageException {
        LogKeys keys = OfflineKeys.read(CertificateFolder.of(stateDir).folder(), unlockKey).orElse(null);
        List<String> repairs = OfflineRecovery.mend(stateDir, keys, dryRun);
        repairs.forEach(repair -> out.println((dryRun ? "the next start repairs " : "repaired ") + repair));
        if (dryRun) {
            print(OfflineRecovery.inspect(stateDir, keys));
        } else if (repairs.isEmpty()) {
            throw new UsageException(
                    "found nothing to repair; add --dry-run to see what --force-new-cluster would keep");
        } else {
            out.println("start the node as usual");
        }
    }

    private void print(OfflineState state) {
        out.println("node " + state.identity().nodeId() + ", cluster " + state.identity().clusterId());
        state.consequences().forEach(out::println);
        state.objects().forEach((kind, count) -> {
            if (count > 0) {
                out.printf("  %-12s %d%n", kind, count);
            }
        });
        out.println("nothing was changed; to continue as the only manager:");
        out.println("  osmia node --force-new-cluster --state-dir " + stateDir);
        out.println("never do this while the other managers are still running: both clusters would have the same id");
    }
}
