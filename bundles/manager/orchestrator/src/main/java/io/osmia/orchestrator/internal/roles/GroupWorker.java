package io.osmia.orchestrator.internal.roles;

import io.osmia.roles.MemberChanges;
import io.osmia.roles.MemberChanges.QuorumLoss;
import io.osmia.roles.MembershipException;
import io.osmia.roles.loops.Defects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes changes of the raft group, one after the other: each waits until it is committed. */
final class GroupWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupWorker.class);

    private final MemberChanges changes;
    private final BiConsumer<MemberRequest, Optional<String>> answers;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("role-manager-group").factory());

    /**
     * @param answers gets each request with the reason for its refusal, or empty on success; called on the worker's
     *     thread
     */
    GroupWorker(MemberChanges changes, BiConsumer<MemberRequest, Optional<String>> answers) {
        this.changes = changes;
        this.answers = answers;
    }

    void request(MemberRequest request) {
        try {
            thread.execute(() -> answer(request));
        } catch (RejectedExecutionException e) {
            LOG.debug("request dropped, this manager is no longer the leader: {}", request);
        }
    }

    private void answer(MemberRequest request) {
        Optional<String> refusal = carryOut(request);
        if (refusal.isPresent()) {
            Defects.recurs("it cannot remove the demoted node " + request.nodeId() + " from the managers",
                    RoleManager.RETRY);
        }
        answers.accept(request, refusal);
    }

    /** Carries out the request, and returns the reason if it was refused. */
    Optional<String> carryOut(MemberRequest request) {
        try {
            Optional<QuorumLoss> objection = changes.objection(request.raftId());
            if (objection.isPresent()) {
                return Optional.of("the quorum would be lost " + objection.get());
            }
            switch (request) {
                case MemberRequest.Evict(var raftId, var nodeId) -> changes.remove(raftId);
                case MemberRequest.TransferLeadership(var raftId, var nodeId) -> {
                    LOG.info("node {} is the leader and is being demoted; transferring the leadership first", nodeId);
                    changes.transferLeadership(OptionalLong.empty());
                }
            }
            return Optional.empty();
        } catch (MembershipException e) {
            return e.reason() == MembershipException.Reason.UNKNOWN_MEMBER
                    ? Optional.empty()
                    : Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // Top of the thread: without an answer the role manager would wait for this request for ever.
            LOG.error("raft member {} of node {} could not be changed", request.raftId(), request.nodeId(), e);
            return Optional.of(e.toString());
        }
    }

    /** Stops the thread without waiting; a change in progress finishes or fails by itself. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
