package io.osmia.raft.internal.service;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The result of comparing the managers' copies of the state. */
enum ComparisonResult {
    /** All members that answered have the same digest. */
    EQUAL,
    /** A majority has this member's digest, and some members differ. */
    WITH_THE_MAJORITY,
    /** A majority agrees on another digest. */
    IN_THE_MINORITY,
    /** No digest has a majority of the members behind it. */
    NO_MAJORITY;

    /**
     * @param own this member's digest
     * @param others the digests of the members that answered
     * @param members number of members, including this one
     */
    static ComparisonResult of(ByteString own, Collection<ByteString> others, int members) {
        Map<ByteString, Integer> votes = new HashMap<>();
        votes.merge(own, 1, Integer::sum);
        others.forEach(digest -> votes.merge(digest, 1, Integer::sum));
        if (votes.size() == 1) {
            return EQUAL;
        }
        boolean ownWins = votes.getOrDefault(own, 0) > members / 2;
        boolean anyWins = votes.values().stream().anyMatch(count -> count > members / 2);
        return ownWins ? WITH_THE_MAJORITY : anyWins ? IN_THE_MINORITY : NO_MAJORITY;
    }
}
