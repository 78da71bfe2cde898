package io.osmia.scheduler.internal.placement;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.ScoringStrategy;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.placement.BestNodes.Ranked;
import io.osmia.scheduler.internal.plugin.GuardedOrder;
import io.osmia.scheduler.internal.plugin.WeightedOrder;
import io.osmia.wire.osmia.StrategyRanks.RankedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes by the weighted sum of their ranks in several orders (rule 4.4.11). A rank depends on the other nodes, so each choice
 * adds the ranks up again. The strategies are only asked about a node that is added.
 */
public final class WeightedQueue implements NodeQueue {

    private static final long POINTS_PER_RANK = ScoringStrategy.BEST;

    private final List<Ballot> ballots;
    private final Comparator<Member> order;
    private final List<Member> members = new ArrayList<>();

    /** The nodes that a strategy cannot tell apart. */
    private static final class Tier {
        int size;
        int rank;
        int score;
        /** The rank that counts, in hundredths. */
        long points;
    }

    /** @param scored whether the scores of the strategy count in place of its ranks */
    private record Ballot(WeightedOrder order, boolean scored, SortedMap<Candidate, Tier> tiers) {}

    /** @param tiers one for each ballot */
    private record Member(Ranked node, List<Tier> tiers) {}

    /** @param ties decides where neither the sum nor the first strategy does */
    WeightedQueue(List<WeightedOrder> orders, Comparator<Candidate> ties) {
        ballots = orders.stream()
                .map(each -> new Ballot(each, orders.size() > 1 && each.givesScores(), new TreeMap<>(each))).toList();
        order = Comparator.comparingLong(this::total).thenComparingInt(member -> member.tiers().getFirst().rank)
                .thenComparing(member -> member.node().candidate(), ties);
    }

    /** The ranks of the nodes, the best node first. */
    public static List<RankedNode> ranks(List<WeightedOrder> orders, List<NodeState> nodes,
            Function<NodeState, Candidate> candidates) {
        WeightedQueue queue = new WeightedQueue(orders, GuardedOrder.ties(FormerNodes.NONE));
        nodes.forEach(node -> queue.add(new Ranked(node, candidates.apply(node))));
        queue.renumber();
        return queue.members.stream().sorted(queue.order).map(queue::describe).toList();
    }

    private RankedNode describe(Member member) {
        RankedNode.Builder node = RankedNode.newBuilder().setNodeId(member.node().node().id());
        for (int i = 0; i < ballots.size(); i++) {
            int rank = member.tiers().get(i).rank;
            node.addRanks(rank).setTotal(node.getTotal() + ballots.get(i).order().weight() * rank);
        }
        if (ballots.stream().anyMatch(Ballot::scored)) {
            member.tiers().forEach(tier -> node.addScoredRanks((double) tier.points / POINTS_PER_RANK));
            node.setScoredTotal((double) total(member) / POINTS_PER_RANK);
        }
        return node.build();
    }

    @Override
    public void add(Ranked node) {
        List<Tier> tiers = new ArrayList<>(ballots.size());
        for (Ballot ballot : ballots) {
            Tier tier = ballot.order().timed(() -> ballot.tiers().computeIfAbsent(node.candidate(), _ -> new Tier()));
            if (ballot.scored() && tier.size == 0) {
                tier.score = ballot.order().score(node.candidate());
            }
            tier.size++;
            tiers.add(tier);
        }
        members.add(new Member(node, tiers));
    }

    @Override
    public @Nullable Ranked poll() {
        if (members.isEmpty()) {
            return null;
        }
        renumber();
        int best = 0;
        for (int i = 1; i < members.size(); i++) {
            if (order.compare(members.get(i), members.get(best)) < 0) {
                best = i;
            }
        }
        Member chosen = members.remove(best);
        chosen.tiers().forEach(tier -> tier.size--);
        return chosen.node();
    }

    private void renumber() {
        for (Ballot ballot : ballots) {
            ballot.tiers().values().removeIf(tier -> tier.size == 0);
            int rank = 1;
            for (Tier tier : ballot.tiers().values()) {
                tier.rank = rank;
                tier.points =
                        ballot.scored() ? POINTS_PER_RANK + (ScoringStrategy.BEST - tier.score) * (members.size() - 1L)
                                : POINTS_PER_RANK * rank;
                rank += tier.size;
            }
        }
    }

    private long total(Member member) {
        long total = 0;
        for (int i = 0; i < ballots.size(); i++) {
            total += ballots.get(i).order().weight() * member.tiers().get(i).points;
        }
        return total;
    }
}
