package io.osmia.localvolumes.internal;

import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.store.BackupOrigin;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one move. After an outage it repeats its steps, with the files that have arrived (rule 4.9.18). */
final class MoveRun {

    private static final Logger LOG = LoggerFactory.getLogger(MoveRun.class);

    /** It is limited because the slot gets no backup meanwhile. */
    private static final Duration LONGEST_OUTAGE = Duration.ofHours(1);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final VolumeNodes orders;
    private final OperationRun run;
    private final JointRun steps;
    private final VolumeOperation move;
    private final MoveProgress progress;

    MoveRun(VolumeNodes orders, GateWaits waits, SlotVolumes begun, MoveProgress progress) {
        this.orders = orders;
        this.run = new OperationRun(orders, begun);
        this.steps = new JointRun(orders, waits, List.of(run));
        this.move = begun.getOperation();
        this.progress = progress;
    }

    /** Whether a new leader continues the operation. A restored cluster must not: the move may have ended after its backup. */
    static boolean isResumable(View view, VolumeOperation operation) {
        return operation.getStep() != VolumeOperation.Step.ENDED && !operation.getResumableIn().isEmpty()
                && operation.getResumableIn().equals(BackupOrigin.of(view).name());
    }

    /** @param inherited whether a former leader has begun the move */
    void carryOut(boolean inherited) {
        steps.guarded(() -> {
            boolean whole = copy(inherited);
            while (!whole) {
                whole = copy(true);
            }
            steps.arrive();
        });
    }

    /** False if an outage has interrupted the copy. */
    private boolean copy(boolean resumed) {
        try {
            if (resumed) {
                awaitNodes();
            }
            run.copyLive(resumed, progress);
            steps.stop();
            if (resumed) {
                run.requireIntactSource(); // its machine may have come back without its disk
            }
            run.copyRest(progress);
            run.requireUnused();
            return true;
        } catch (RefusedException e) {
            // The gate has a refusal of its own for a source that is down.
            if (!VolumeNodes.isOutage(e) && !DataNodes.isDown(orders.access().view(), move.getSourceNodeId())) {
                throw e;
            }
            interrupted(e);
        } catch (StoreException e) {
            interrupted(e);
        }
        return false;
    }

    /** Throws if the move cannot go on later. */
    private void interrupted(RuntimeException cause) {
        run.check();
        if (isHopeless()) {
            throw cause;
        }
        LOG.info("the move of {} is interrupted, and continues when its nodes answer: {}",
                VolumeSlot.of(run.begun()).name(orders.access().view()), cause.getMessage());
        LockSupport.parkNanos(POLL.toNanos());
    }

    /** Lets the task run on the source meanwhile. */
    private void awaitNodes() {
        progress.stall();
        run.edit(edits -> edits.resume(run.begun()));
        for (String nodeId : nodeIds()) {
            while (!orders.isReady(nodeId)) {
                String reason = DataNodes.name(orders.access().view(), nodeId) + " does not answer";
                if (isHopeless()) {
                    throw Refusal.precondition(reason).exception();
                }
                progress.waitsFor(reason);
                LockSupport.parkNanos(POLL.toNanos());
                run.check();
            }
        }
        progress.waitsFor("");
    }

    private boolean isHopeless() {
        View view = orders.access().view();
        return progress.stalledFor().compareTo(LONGEST_OUTAGE) > 0
                || nodeIds().stream().anyMatch(nodeId -> view.get(Table.NODES, nodeId) == null);
    }

    private List<String> nodeIds() {
        return List.of(move.getSourceNodeId(), move.getNodeId());
    }
}
