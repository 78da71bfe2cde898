package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.ConnectingNodes;
import io.osmia.scheduler.internal.filter.RefusalCache;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.preemption.Preemption;
import io.osmia.scheduler.internal.preemption.Priorities;
import io.osmia.store.View;
import io.osmia.volumerecords.DataRound;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;

/** One round of the scheduler. Each decision in it knows the earlier ones. Used by one thread at a time. */
final class Round {

    /**
     * What all rounds share.
     *
     * @param time clock for the time limits of plugins
     */
    record Setup(FailureMemory failures, PluginCalls plugins, Supplier<Instant> time, FormerNodes former,
            Priorities priorities) {}

    final Setup setup;
    final View view;
    /** Receives the placed tasks, so that the caller can take them back. */
    final TentativePlacement tentative;
    final DataRound localData;
    final ConnectingNodes connecting;
    final Preemption preemption;
    final RefusalCache refusals = new RefusalCache();
    /** The use of cluster volumes, including the tasks placed in this round. */
    VolumeUse volumes;
    private final Instant now;

    Round(Setup setup, View view, TentativePlacement tentative, Instant now) {
        this.setup = setup;
        this.view = view;
        this.tentative = tentative;
        this.now = now;
        this.localData = new DataRound(view);
        this.volumes = VolumeUse.of(view);
        this.connecting = new ConnectingNodes(tentative);
        this.preemption = new Preemption(view, tentative, connecting, setup.priorities());
    }

    PluginCalls plugins() {
        return setup.plugins();
    }

    /** The nodes as plugins see them when they place this group. */
    Function<NodeState, Candidate> candidates(Group group) {
        return node -> group.candidate(node, setup.failures(), now);
    }

    boolean mayDisplace(Group group) {
        return setup.priorities().outranksAny(group.sample()) && !group.orphaned();
    }
}
