package io.osmia.plugins.internal.trust;

import io.osmia.os.DurableFiles;
import io.osmia.roles.PluginPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static java.util.Objects.requireNonNull;

/**
 * Whether plugins must be signed, by the node's settings or the cluster's. The cluster's last setting is kept in a
 * file, because a node scans its plugins before it has the cluster's state, and a worker only learns it from the
 * leader.
 *
 * @param always whether the node's settings require signatures
 * @param cluster the cluster's policy; empty on a node without the cluster's state
 * @param memory a file that exists while the cluster requires signatures
 */
public record SignaturePolicy(boolean always, Supplier<Optional<PluginPolicy>> cluster, Path memory) {

    private static final Logger LOG = LoggerFactory.getLogger(SignaturePolicy.class);

    /**
     * The file that records the cluster's setting. It lies outside of the plugin folder, so that write access to that
     * folder is not enough to delete it.
     */
    public static Path memory(Path stateDir) {
        return stateDir.resolve("worker/plugins-signed");
    }

    public boolean signed() {
        Optional<PluginPolicy> known = cluster.get();
        if (known.isEmpty()) {
            return always || Files.exists(memory);
        }
        boolean signed = known.get().signed();
        remember(signed);
        return always || signed;
    }

    /** Records the setting that the leader has sent, on a node without the cluster's state. */
    public void heard(boolean signed) {
        if (cluster.get().isEmpty()) {
            remember(signed);
        }
    }

    private void remember(boolean signed) {
        try {
            if (!signed) {
                DurableFiles.delete(memory);
            } else if (!Files.exists(memory)) {
                DurableFiles.createDirectories(requireNonNull(memory.getParent()));
                DurableFiles.write(memory, "");
            }
        } catch (IOException e) {
            LOG.warn("plugins: cannot store whether the cluster requires signed plugins, so this node may start with"
                    + " the previous rule: {}", e.toString());
        }
    }
}
