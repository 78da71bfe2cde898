package io.osmia.raft;

import java.util.List;
import java.util.Map;

/**
 * The raft state of a node that does not run, as {@code --force-new-cluster} would continue with it.
 *
 * @param identity the member that the state belongs to
 * @param members the members of the newest known configuration, each as raft id in hex, a dot and node id
 * @param lastIndex last entry of the log
 * @param storeVersion version of the store once all entries of the log are applied
 * @param objects number of objects, by the name of their table
 */
public record OfflineState(
        RaftIdentity identity,
        List<String> members,
        long lastIndex,
        long storeVersion,
        Map<String, Integer> objects) {

    /** What {@code --force-new-cluster} would keep and lose, as lines for the operator. */
    public List<String> consequences() {
        return List.of(
                "kept: " + sum(objects) + " objects at store version " + storeVersion,
                "kept: log entries up to " + lastIndex + ", also those never acknowledged to anyone",
                "lost: what other managers acknowledged after log entry " + lastIndex + ", if anything",
                "managers that are removed: " + others());
    }

    private static int sum(Map<String, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    private String others() {
        String own = Long.toHexString(identity.raftId()) + "." + identity.nodeId();
        List<String> others = members.stream().filter(member -> !member.equals(own)).toList();
        return others.isEmpty() ? "none" : String.join(", ", others);
    }

}
