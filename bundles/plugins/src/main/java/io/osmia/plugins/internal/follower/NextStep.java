package io.osmia.plugins.internal.follower;

import io.osmia.plugins.internal.follower.ClusterJars.Reached;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import java.util.Optional;

/** What a node does about a plugin that the cluster wants. What was decided on the node alone stays. */
sealed interface NextStep {

    /** The jar is active. */
    record Reach() implements NextStep {}

    record Install() implements NextStep {}

    record Remove() implements NextStep {}

    /** The cluster has no wish any more that this node would remember. */
    record Forget() implements NextStep {}

    /** The node differs from the cluster, as somebody wanted it to. */
    record Leave(String why) implements NextStep {}

    /**
     * @param active digest of the active jar with that bundle name
     * @param own digest of the jar with that bundle name in the node's own folder, active or not
     * @param reached the last change of the cluster that came here
     */
    static NextStep of(
            DesiredPlugin wanted, Optional<String> active, Optional<String> own, Optional<Reached> reached) {
        boolean fromCluster = own.isPresent() && own.equals(reached.map(Reached::digest));
        if (wanted.getWish() != Wish.INSTALLED) {
            return wanted.getWish() == Wish.REMOVED && fromCluster ? new Remove() : new Forget();
        }
        if (active.filter(wanted.getDigest()::equals).isPresent()) {
            return new Reach();
        }
        if (own.filter(wanted.getDigest()::equals).isPresent()) {
            return new Leave("this node refuses the jar");
        }
        if (own.isPresent() && !fromCluster) {
            return new Leave("this node has a jar of its own; 'osmia plugin update --all' replaces it");
        }
        if (own.isEmpty() && reached.filter(last -> last.id().equals(wanted.getChange())).isPresent()) {
            return new Leave("it was removed on this node alone; the next change with --all brings it back");
        }
        return new Install();
    }
}
