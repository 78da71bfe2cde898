package io.osmia.plugins.internal.leader;

import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.roles.DesiredPlugins;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import io.osmia.wire.osmia.PluginRollout;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Stores the result of a cluster-wide rollout, for nodes that missed it or join later.
 *
 * @param ids generates the ids of changes
 */
record DesiredPluginWriter(long term, DesiredPlugins stored, Supplier<String> ids) {

    /**
     * Records that the jar is for all nodes. Returns the error when storing fails.
     *
     * @param needsTrial whether the remaining nodes have to refuse it if it harms a task
     */
    Optional<String> installed(PluginJar jar, boolean needsTrial) {
        DesiredPlugin.Builder wanted = DesiredPlugin.newBuilder()
                .setSymbolicName(jar.symbolicName())
                .setName(jar.name())
                .setKind(jar.kind())
                .setVersion(jar.version().toString())
                .setDigest(jar.digest())
                .setNeedsTrial(needsTrial)
                .setWish(Wish.INSTALLED);
        Optional<DesiredPlugin> before =
                find(jar.symbolicName()).filter(entry -> entry.getWish() == Wish.INSTALLED);
        if (before.filter(entry -> entry.getDigest().equals(jar.digest())).isPresent()) {
            return before.filter(entry -> entry.getNeedsTrial() != needsTrial)
                    .flatMap(entry -> put(entry.toBuilder().setNeedsTrial(needsTrial)));
        }
        before.ifPresent(entry -> wanted.setFormer(entry.toBuilder().clearFormer()));
        return put(wanted);
    }

    /**
     * Records a removal or a rollback on all nodes. Returns the error when storing fails.
     *
     * @param digests of the jars that a rollback has made active
     */
    Optional<String> changed(PluginRollout rollout, Set<String> digests) {
        if (rollout.hasRollback() && digests.isEmpty()) {
            return Optional.empty();
        }
        String plugin = rollout.hasRemove() ? rollout.getRemove().getName() : rollout.getRollback().getName();
        return find(rollout.getSymbolicName())
                .or(() -> find(plugin))
                .flatMap(entry -> put(rollout.hasRemove()
                        ? entry.toBuilder().setWish(Wish.REMOVED).clearFormer()
                        : rolledBack(entry, digests)));
    }

    /**
     * The desired plugin after a rollback that has activated the jars with these digests. If all nodes have the stored
     * jar again, as after undoing a rollback, a removal or a stopped rollout, that jar is desired. Otherwise the stored
     * former jar is desired if a node has it; if none has, the cluster stops managing the plugin.
     */
    private static DesiredPlugin.Builder rolledBack(DesiredPlugin entry, Set<String> digests) {
        if (digests.equals(Set.of(entry.getDigest()))) {
            return entry.toBuilder().setWish(Wish.INSTALLED);
        }
        // A node that joined later has no former jar; it then fetches the jar that the other nodes have.
        return entry.hasFormer() && digests.contains(entry.getFormer().getDigest())
                ? entry.getFormer().toBuilder().setFormer(entry.toBuilder().clearFormer())
                : entry.toBuilder().setWish(Wish.NONE).clearFormer();
    }

    Optional<DesiredPlugin> find(String name) {
        return stored.list().stream()
                .filter(entry -> entry.getSymbolicName().equals(name) || entry.getName().equals(name))
                .findFirst();
    }

    private Optional<String> put(DesiredPlugin.Builder wanted) {
        return stored.put(term, wanted.setChange(ids.get()).build());
    }
}
