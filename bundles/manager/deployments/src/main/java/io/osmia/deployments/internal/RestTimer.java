package io.osmia.deployments.internal;

import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.osmia.DeploymentRest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides when the verdict of a deployment rests, and when a failure counts (rule 3.18.10). It keeps its times in the record. */
record RestTimer(DeploymentRest.Builder rest, StackFaults faults) {
    enum Phase {
        JUDGING, RESTING,
        /** The last unavailable service has returned in this step, and the rest goes on. */
        RETURNED,
        /** The rest has ended in this step. */
        RECOVERED
    }

    /** How long other services get to recover after a fault. */
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    /** Limits all these times together, since a bad version can itself take machines down. */
    private static final Duration LONGEST_RECOVERY = Duration.ofMinutes(20);

    /** A node is DOWN after three heartbeats, whose period varies. */
    private static final int HEARTBEATS = 4;
    private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(5);

    /** @param passed milliseconds since the last call */
    Phase advance(long passed) {
        boolean rested = !rest.getReason().isEmpty();
        Optional<StackFaults.Event> event = faults.newestEvent().filter(newest -> newest.version() > rest.getSeen());
        event.ifPresent(newest -> rest.setSeen(newest.version()));
        Optional<String> away =
                faults.away().stream().filter(name -> !rest.getMissingBeforeList().contains(name)).findFirst();
        boolean returned = rest.getAway() && away.isEmpty();
        rest.setAway(away.isPresent());
        if (rested && away.isEmpty()) {
            rest.setRecovered(rest.getRecovered() + passed).setTotal(rest.getTotal() + passed);
        }
        if (rest.getTotal() < LONGEST_RECOVERY.toMillis()) {
            away.map(name -> "service " + name + " has become unavailable").or(() -> event.map(StackFaults.Event::text))
                    .ifPresent(reason -> rest.setReason(reason).clearRecovered().clearSuspected().clearSuspectedFor());
        }
        boolean isOver = rest.getRecovered() >= RECOVERY.toMillis() || rest.getTotal() >= LONGEST_RECOVERY.toMillis();
        if (rested && isOver) {
            rest.clearReason().clearRecovered();
            return Phase.RECOVERED;
        }
        if (rest.getReason().isEmpty()) {
            return Phase.JUDGING;
        }
        return returned ? Phase.RETURNED : Phase.RESTING;
    }

    /** The clients of a machine fail before its node is DOWN. So the suspected failure counts only when each node must have been heard since. */
    Finding confirm(View view, long passed) {
        List<Node> nodes = faults.nodes();
        boolean areAllKnown = nodes.stream().allMatch(node -> node.getStatus().getState() == NodeStatus.State.READY);
        rest.setSuspectedFor(rest.getSuspectedFor() + passed);
        long needed = nodes.size() > 1 ? heartbeat(view).toMillis() * HEARTBEATS : 0;
        return rest.getSuspectedFor() >= needed + (areAllKnown ? 0 : RECOVERY.toMillis())
                ? new Finding.Failed(rest.getSuspected())
                : Finding.BUSY;
    }

    private static Duration heartbeat(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream()
                .map(cluster -> Times.of(cluster.getSpec().getDispatcher().getHeartbeatPeriod()))
                .filter(Duration::isPositive).findFirst().orElse(DEFAULT_HEARTBEAT);
    }
}
