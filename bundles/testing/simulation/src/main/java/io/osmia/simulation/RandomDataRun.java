package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.localdata.internal.SlotEdits;
import io.osmia.localdata.internal.VolumeSlot;
import io.osmia.control.RefusedException;
import io.osmia.store.SlotHomes;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Services with local volumes under random failures, with moves that break off at any step. */
final class RandomDataRun extends SeededRun {

    private int version;

    RandomDataRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        cluster.run(Duration.ofSeconds(3));
        users.create("db", "replicas=2", "local-volume=db-{{.Task.Slot}}",
                oneOf("volume-policy=stay", "on-node-lost=keep"));
        users.create("cache", "replicas=2", "local-volume=cache",
                oneOf("port=80", "max-per-node=1", "order=start-first"));
        cluster.run(Duration.ofSeconds(20));
        injector.begin();
        steps(10 + chance.below(20), 3, Duration.ofSeconds(60));
        injector.heal();
        injector.activateNodes();
        List.of("db", "cache").forEach(service -> users.set(service, "image=steady-last", "on-failure=continue"));
        Outcome.await(cluster);
        require(SlotHomes.all(cluster.view()).stream().allMatch(slot -> slot.getOperation().getStep() == Step.ENDED),
                "each move ends", "");
    }

    @Override
    void step() {
        String service = oneOf("db", "db", "cache");
        switch (chance.below(16)) {
            case 0, 1 ->
                users.set(service,
                        "image=" + oneOf("steady-", "steady-", "slow-", "flaky-", "broken-", "missing-") + ++version);
            case 2 -> users.set(service, "replicas=" + chance.below(3));
            case 3 -> users.attempt(() -> users.rebalance(List.of(), 0));
            case 4, 5, 6, 7 ->
                users.attempt(() -> move(new VolumeSlot(service, 1 + chance.below(2)), chance.of(FaultInjector.NODES)));
            case 8, 9 -> injector.node();
            case 10, 11, 12 -> injector.machine();
            case 13, 14 -> injector.leader();
            default -> injector.workload();
        }
    }

    private void move(VolumeSlot slot, String target) {
        if (!List.of("", target).contains(slot.read(cluster.view()).getNodeId())) {
            cluster.history().add("move %s to %s", slot, target);
            later(slot, edit(slot, edits -> edits.begin(VolumeOperation.newBuilder().setId(cluster.ids().next())
                    .setKind(Kind.MOVE).setNodeId(target).setLeadership(cluster.term()))));
        }
    }

    /** The next step, unless the move has lost its leader. */
    private void later(VolumeSlot slot, SlotVolumes move) {
        cluster.after(chance.millis(0, 4_000), () -> {
            if (cluster.leader() != null && cluster.term() == move.getOperation().getLeadership()) {
                try {
                    advance(slot, move);
                } catch (RefusedException e) {
                    edit(slot, edits -> edits.end(move, "refused"));
                }
            }
        });
    }

    private void advance(VolumeSlot slot, SlotVolumes move) {
        if (chance.in(8)) {
            edit(slot, edits -> edits.end(move, "the copy has failed"));
        } else if (move.getOperation().getStep() == Step.COPYING) {
            later(slot, edit(slot, edits -> edits.stop(move, cluster.ids())));
        } else if (slot.isStopped(cluster.view())) {
            edit(slot, edits -> edits.arrive(move));
            cluster.rules().data.copied(slot.serviceId() + "." + slot.number(), move.getNodeId(),
                    move.getOperation().getNodeId());
        } else {
            later(slot, move);
        }
    }

    private SlotVolumes edit(VolumeSlot slot, Function<SlotEdits, SlotVolumes> change) {
        SlotVolumes changed = cluster.store().update(cluster.term(), tx -> change.apply(new SlotEdits(tx, slot)));
        cluster.history().add("  %s at %s: %s", slot, changed.getNodeId(), changed.getOperation().getStep());
        return changed;
    }
}
