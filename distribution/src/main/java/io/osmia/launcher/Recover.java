package io.osmia.launcher;

import io.osmia.ca.OfflineKeys;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.raft.OfflineRecovery;
import io.osmia.raft.OfflineState;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code osmia cluster recover --dry-run}: shows the data with which a stopped manager would continue alone; changes
 * nothing.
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

    void run() {
        OfflineState state = OfflineRecovery.inspect(
                stateDir, OfflineKeys.read(CertificateFolder.of(stateDir).folder(), unlockKey).orElse(null));
        out.println("node " + state.identity().nodeId() + ", cluster " + state.identity().clusterId());
        state.consequences().forEach(out::println);
        state.objects().forEach((kind, count) -> {
            if (count > 0) {
                out.printf("  %-12s %d%n", kind, count);
            }
        });
        out.println("nothing was changed; to continue as the only manager:");
        out.println("  osmia node --force-new-cluster --state-dir " + stateDir);
        out.println("never while the other managers still run: both clusters would have the same id");
    }
}
