package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.osmia.model.NodeMachine;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link NodeClaim} of each node. Stores the clones for the next leader and for the problem. Used by the dispatcher's loop only. */
final class NodeClaims {

    private static final Logger LOG = LoggerFactory.getLogger(NodeClaims.class);

    /** Longer than an agent's pause between two attempts, so that an original finds a new leader first. */
    private static final Duration RETURN = Duration.ofSeconds(10);

    private final Map<String, NodeClaim> claims = new HashMap<>();
    private final PendingWrites writes;
    private String ownInstance = "";
    private Instant returnBy = Instant.MIN;

    NodeClaims(PendingWrites writes) {
        this.writes = writes;
    }

    void ownInstance(String instance) {
        ownInstance = instance;
    }

    /** The leadership begins. The wait leaves a moved node enough time to register before it is DOWN. */
    void begin(Duration period, Instant now) {
        returnBy = Collections.min(List.of(now.plus(RETURN), now.plus(period.multipliedBy(2))));
    }

    /** Why this machine must not register as the node. */
    Optional<Status> refusal(Node node, NodeMachine machine, boolean hadSession, Instant now) {
        boolean expected =
                node.getStatus().getState() != NodeStatus.State.DOWN && !node.getStatus().getAddr().isEmpty();
        NodeClaim claim =
                claims.computeIfAbsent(node.getId(), _ -> new NodeClaim(node, expected ? returnBy : Instant.MIN, now));
        boolean leads = !ownInstance.isEmpty() && ownInstance.equals(machine.instance());
        boolean successor =
                machine.address().equals(node.getSpec().getAnnotations().getLabelsMap().get(NodeMachine.SUCCESSOR));
        List<NodeMachine> before = claim.clones();
        boolean admitted = leads || claim.admits(machine, hadSession, successor, now);
        storeIfChanged(node.getId(), claim, before);
        if (admitted) {
            return Optional.empty();
        }
        return Optional.of(RefusalCode.NODE_IN_USE.on(Status.UNAVAILABLE.withDescription("node " + node.getId()
                + " is in use by " + claim.holder() + "; if this machine is a clone of that one, shut down"
                + " this machine")));
    }

    void opened(String nodeId, NodeMachine machine, Duration period, Instant now) {
        change(nodeId, claim -> claim.opened(machine, missed(period, now)));
    }

    /** @param period the time until the next heartbeat */
    void beat(String nodeId, Duration period, Instant now) {
        change(nodeId, claim -> claim.beat(missed(period, now), now));
    }

    private static Instant missed(Duration period, Instant now) {
        return now.plusMillis(period.toMillis() * 3 / 2);
    }

    void closed(String nodeId, Instant now) {
        change(nodeId, claim -> claim.closed(now));
    }

    void forget(String nodeId) {
        claims.remove(nodeId);
    }

    private void change(String nodeId, Consumer<NodeClaim> event) {
        if (claims.get(nodeId) instanceof NodeClaim claim) {
            List<NodeMachine> before = claim.clones();
            event.accept(claim);
            storeIfChanged(nodeId, claim, before);
        }
    }

    private void storeIfChanged(String nodeId, NodeClaim claim, List<NodeMachine> before) {
        if (!before.equals(claim.clones())) {
            LOG.info("dispatcher: node {} is the machine {}; clones that use its identity and get no tasks: {}",
                    nodeId, claim.holder(), claim.clones());
            writes.clones(nodeId, claim.clones());
        }
    }
}
