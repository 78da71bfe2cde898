package io.osmia.plugins.internal.follower;

import io.osmia.plugins.internal.follower.ClusterJars.Reached;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import java.util.Optional;

/** A node's next step towards a desired plugin. Changes that an operator made on this node alone are kept. */
sealed interface NextStep {

    /** The desired jar is active and only has to be recorded. */
    record Reach() implements NextStep {}

    record Install() implements NextStep {}

    record Remove() implements NextStep {}

    /** The cluster no longer manages the plugin, so the node's record of it is deleted. */
    record Forget() implements NextStep {}

    /** The node keeps differing from the cluster, for this reason. */
    record Leave(String why) implements NextStep {}

    /**
     * @param active digest of the active jar with that bundle name
     * @param own digest of the jar with that bundle name in the node's own folder, active or not
     * @param reached the last cluster-wide change that this node has applied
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
            return new Leave("this node has a locally installed jar; 'osmia plugin update --all' replaces it");
        }
        if (own.isEmpty() && reached.filter(last -> last.id().equals(wanted.getChange())).isPresent()) {
            return new Leave("it was removed on this node only; the next change with --all brings it back");
        }
        return new Install();
    }
}
