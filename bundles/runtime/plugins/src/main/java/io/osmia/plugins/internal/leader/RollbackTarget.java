package io.osmia.plugins.internal.leader;

import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.Plugin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.osgi.framework.Version;

/**
 * The one jar to which a rollback of the whole cluster leads. A node's own previous jar may be another one, such as a version that was only
 * tried there.
 *
 * @param digest empty for the shipped jar
 */
record RollbackTarget(String digest, String version) {

    private static final RollbackTarget SHIPPED = new RollbackTarget("", "");

    /** Stands for the nodes that have no previous jar, so that one node's abandoned try is not spread to them. */
    static final RollbackTarget NONE = new RollbackTarget("none", "");

    /** Where a rollback of this node alone would lead. */
    static Optional<RollbackTarget> of(Plugin active) {
        if (!active.getFormerDigest().isEmpty()) {
            return Optional.of(new RollbackTarget(active.getFormerDigest(), active.getFormerVersion()));
        }
        return active.getHiddenVersion().isEmpty() ? Optional.empty() : Optional.of(SHIPPED);
    }

    /**
     * Prefers a jar that was installed for the whole cluster, then the one that most nodes had, then the oldest.
     *
     * @param active the plugin on each node that is rolled back
     * @param staying the plugin on the other nodes, such as those that a stopped update has not reached
     * @param desired the cluster's record of it
     */
    static Optional<RollbackTarget> common(Collection<Plugin> active, Collection<Plugin> staying,
            DesiredPlugin desired) {
        List<RollbackTarget> targets = new ArrayList<>();
        for (Plugin plugin : active) {
            targets.add(of(plugin).orElse(NONE));
        }
        for (Plugin plugin : staying) {
            if (plugin.getShipped()) {
                targets.add(SHIPPED);
            } else if (!desired.getDigest().isEmpty() && plugin.getDigest().equals(desired.getDigest())) {
                targets.add(new RollbackTarget(plugin.getDigest(), plugin.getVersion()));
            }
        }
        return targets.stream().distinct().max(Comparator.comparing((RollbackTarget target) -> target.is(desired))
                .thenComparing(target -> target.is(desired.getFormer()))
                .thenComparingInt(target -> Collections.frequency(targets, target))
                .thenComparing(target -> Version.parseVersion(target.version), Comparator.reverseOrder()));
    }

    private boolean is(DesiredPlugin jar) {
        return !isShipped() && digest.equals(jar.getDigest());
    }

    boolean isShipped() {
        return digest.isEmpty();
    }

    /** Whether a plain rollback leads here. A node without a previous jar needs no other order, unless it has to fetch one. */
    boolean precedes(Plugin active) {
        return of(active).map(this::equals).orElse(isShipped() || equals(NONE));
    }
}
