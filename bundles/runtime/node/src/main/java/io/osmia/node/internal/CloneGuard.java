package io.osmia.node.internal;

import io.osmia.os.DurableFiles;
import io.osmia.roles.Channels;
import io.osmia.roles.NodeInstance;
import io.osmia.roles.Remotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the clone of a manager from opening its raft log, so that it neither votes nor announces its address (rule 8.3.7). It cannot
 * simply wait for a session: after a reboot there may be no leader without this manager. Used by the node's thread only.
 */
final class CloneGuard {

    private static final Logger LOG = LoggerFactory.getLogger(CloneGuard.class);

    private final NodeInstance instance;
    private final String nodeId;
    private final Remotes remotes;
    private final OriginalSearch search;
    /** Keeps a clone waiting that restarts while its original is down. */
    private final Path marker;
    private final boolean forced;
    private boolean admitted;
    private boolean holding;

    /** @param forced whether the operator has declared this manager the only one */
    CloneGuard(Path stateDir, String nodeId, Channels channels, Remotes remotes, boolean forced) {
        this.instance = NodeInstance.of(stateDir);
        this.nodeId = nodeId;
        this.remotes = remotes;
        this.search = new OriginalSearch(nodeId, channels, remotes);
        this.marker = stateDir.resolve("worker").resolve("cloned");
        this.forced = forced;
    }

    /** Whether this node may begin to be a manager. Call it while the node does not listen; may block for seconds. */
    boolean mayManage() {
        if (admitted || forced || !instance.mayBeCopy()) {
            return true;
        }
        if (!holding && (Files.exists(marker) || search.finds())) {
            hold();
        }
        return !holding;
    }

    private void hold() {
        holding = true;
        LOG.warn(
                "node: this is a clone of manager {}, and does not start; switch this machine off."
                        + " If the original is lost, follow 'osmia status' on another manager;"
                        + " without one, start this node with --force-new-cluster",
                nodeId);
        List<Remotes.Remote> known = remotes.all();
        if (known.stream().allMatch(remote -> remote.nodeId().equals(nodeId))) {
            // The agent skips managers with its own id, and the original would not learn of this clone.
            known.forEach(original -> remotes.observe(new Remotes.Remote("", original.address()), Remotes.SERVED));
        }
        try {
            DurableFiles.write(marker, "");
        } catch (IOException e) {
            LOG.warn("node: cannot write {}: {}", marker, e.toString());
        }
    }

    /** The agent has a session. Returns whether this ends the wait of a manager. */
    boolean releasedBySession() {
        // A session does not release a clone whose original still answers.
        if (admitted || (holding && search.finds())) {
            return false;
        }
        admitted = true;
        try {
            Files.deleteIfExists(marker);
            instance.admit();
        } catch (IOException e) {
            LOG.warn("node: cannot record its session in {}: {}", instance.stateDir(), e.toString());
        }
        return holding;
    }
}
