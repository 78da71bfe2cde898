package io.osmia.addon.reboots;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.reboots.Reboots;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AllowDrainRequest;
import io.osmia.wire.osmia.MachineBoot;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.RebalanceRequest;
import io.osmia.wire.osmia.RebalancingGrpc;
import io.osmia.wire.osmia.RebootRequest;
import io.osmia.wire.osmia.RebootRound;
import io.osmia.wire.osmia.RebootRound.Step;
import io.osmia.wire.osmia.RebootTurn;
import io.osmia.wire.osmia.StopsGrpc;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes one step of a round. Each effect follows from the stored record and can be repeated, so any leader can continue. */
final class RoundSteps {

    private static final Duration LONGEST_WAIT_OF_A_COMMAND = Duration.ofHours(1);
    /** Longer than the default deadline for jobs on a drained node. */
    private static final Duration LONGEST_STEP = Duration.ofMinutes(15);
    /** Lets the orchestrator create the tasks of a node that is back, and lets their first problems show. */
    private static final Duration SHORTEST_RETURN = Duration.ofSeconds(10);

    private final OsmiaClient client;
    private final Reboots reboots;
    private final RebootRound.Builder round;
    private final Window window;
    private final Instant now;
    private final ClusterState cluster;
    private final TurnProblems problems;

    RoundSteps(OsmiaClient client, RebootRound stored, Window window, Instant now) {
        this.client = client;
        this.reboots = new Reboots(client);
        this.round = stored.toBuilder();
        this.window = window;
        this.now = now;
        this.cluster = new ClusterState(client);
        this.problems = new TurnProblems(client);
    }

    RebootRound next() {
        if (!round.hasStepBegan()) {
            round.setStepBegan(Times.of(now)).getTurnBuilder().addAllProblems(problems.identities());
        }
        switch (round.getStep()) {
            case WAITING -> choose();
            case CHOSEN -> inTurn(this::drain);
            case DRAINING -> inTurn(this::awaitDrain);
            case REBOOTING -> inTurn(this::reboot);
            case RETURNING -> inTurn(this::awaitServices);
            case BALANCING -> rebalance();
            case ENDED, UNRECOGNIZED -> {}
        }
        return round.build();
    }

    private void inTurn(Consumer<Node> step) {
        cluster.nodes().stream().filter(node -> node.getId().equals(round.getNodeIds(0))).findFirst()
                .ifPresentOrElse(node -> {
                    problems.silence(round.getTurn(), node, now);
                    step.accept(node);
                }, () -> fail("node " + round.getNodeIds(0) + " was removed during its reboot"));
    }

    private void choose() {
        List<Node> left =
                cluster.nodes().stream().filter(node -> round.getNodeIdsList().contains(node.getId())).toList();
        round.clearNodeIds().addAllNodeIds(left.stream().map(Node::getId).toList());
        if (left.isEmpty()) {
            finish(round.getSkippedCount() == 0 ? "all machines have rebooted"
                    : String.join("; ", round.getSkippedList()));
            return;
        }
        if (isCalledOff() || (!round.getUnattended() && hasLasted(LONGEST_WAIT_OF_A_COMMAND))) {
            giveUp();
            return;
        }
        Node node = left.getFirst();
        veto(node).ifPresentOrElse(why -> waitFor(node, why), () -> begin(node));
    }

    private Optional<String> veto(Node node) {
        return cluster.absence()
                .or(() -> problems.newCritical(round.getTurn()))
                .or(() -> round.getUnattended() ? cluster.needsPerson(node).or(problems::brokenNode) : Optional.empty())
                .or(cluster::deployment)
                .or(() -> cluster.volumeOperation(now))
                .or(() -> cluster.job(node))
                .or(() -> round.getAllowUnavailable() ? Optional.empty() : cluster.stopVeto(node))
                .or(() -> reboots.veto(node, reboots.planDrain(node.getId()),
                        round.getAllowUnavailable()));
    }

    private void begin(Node node) {
        MachineBoot boot = reboots.boot(node);
        if (!boot.getRefusal().isEmpty()) {
            waitFor(node, boot.getRefusal());
            return;
        }
        RebootTurn.Builder turn =
                RebootTurn.newBuilder().setBootId(boot.getId()).setAvailability(node.getSpec().getAvailability())
                        .addAllProblems(problems.identities());
        for (Service service : cluster.services(cluster.serviceIdsOn(node))) {
            turn.putUnready(service.getId(), cluster.unready(service));
            // The move of a single replica would only cost more downtime.
            if (service.getSpec().getReplicated().getReplicas() > 1
                    && !round.getMovedServiceIdsList().contains(service.getId())) {
                round.addMovedServiceIds(service.getId());
            }
        }
        round.setTurn(turn);
        enter(Step.CHOSEN, NodeName.of(node) + " is being drained");
    }

    private void drain(Node node) {
        if (node.getManagerStatus().getLeader() && cluster.managers() > 1 && !hasLasted(OsmiaClient.CALL_TIMEOUT)) {
            // The next leader continues. If none takes over, the reboot causes an election.
            ExpectedStatus.emptyOn(
                    () -> ManagersGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                            .transferLeadership(TransferLeadershipRequest.getDefaultInstance()),
                    Status.Code.values());
            return;
        }
        setAvailability(node, round.getTurn().getAvailability(), Availability.DRAIN);
        enter(Step.DRAINING, round.getStatus());
    }

    private void awaitDrain(Node node) {
        if (node.getSpec().getAvailability() != Availability.DRAIN) {
            finish("the availability of " + NodeName.of(node) + " was changed during its drain");
            return;
        }
        boolean isAnyDown =
                cluster.nodes().stream().anyMatch(one -> one.getStatus().getState() == NodeStatus.State.DOWN);
        if (isCalledOff() || isAnyDown || hasLasted(LONGEST_STEP)) {
            cluster.absence().ifPresent(why -> waitFor(node, why));
            restore(node);
            giveUp();
            return;
        }
        if (round.getAllowUnavailable()) {
            StopsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                    .allowDrain(AllowDrainRequest.newBuilder().setNodeId(node.getId()).build());
        }
        cluster.tasksOn(node).stream().map(task -> "it still has a task of " + task.getServiceAnnotations().getName())
                .sorted().findFirst()
                .or(cluster::absence)
                .or(() -> cluster.volumeOperationOn(node))
                .ifPresentOrElse(why -> waitFor(node, why),
                        () -> enter(Step.REBOOTING, NodeName.of(node) + " reboots"));
    }

    private void reboot(Node node) {
        Optional<String> away = requestReboot(node);
        if (away.isEmpty()) {
            restore(node);
            enter(Step.RETURNING, NodeName.of(node) + " is back");
        } else if (hasLasted(LONGEST_STEP)) {
            restore(node);
            fail(NodeName.of(node) + " is not back after " + LONGEST_STEP.toMinutes() + " minutes: " + away.get());
        }
    }

    /** Returns why the machine does not count as rebooted yet. */
    private Optional<String> requestReboot(Node node) {
        if (!Reboots.isPresent(node)) {
            return Optional.of("its node does not answer");
        }
        String former = round.getTurn().getBootId();
        try {
            MachineBoot boot =
                    MachinesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                            .reboot(RebootRequest.newBuilder().setNodeId(node.getId()).setBootId(former).build());
            return boot.getId().equals(former) ? Optional.of("it has not shut down") : Optional.empty();
        } catch (StatusRuntimeException e) {
            return Optional.of(String.valueOf(e.getStatus().getDescription()));
        }
    }

    private void awaitServices(Node node) {
        if (!hasLasted(SHORTEST_RETURN)) {
            return;
        }
        Map<String, Integer> before = round.getTurn().getUnreadyMap();
        Optional<String> missing = cluster.services(before.keySet()).stream()
                .filter(service -> cluster.unready(service) > before.getOrDefault(service.getId(), 0))
                .map(service -> ClusterState.name(service) + " is not ready again").sorted().findFirst()
                .or(() -> problems.newCritical(round.getTurn()))
                .or(() -> problems.aftereffect(round.getTurn(), node).filter(_ -> !hasLasted(LONGEST_STEP)));
        if (missing.isEmpty() || round.getCancelled()) {
            List<String> others = round.getNodeIdsList().stream().skip(1).toList();
            round.clearNodeIds().addAllNodeIds(others);
            enter(Step.WAITING, NodeName.of(node) + " is done");
        } else if (hasLasted(LONGEST_STEP)) {
            fail("after the reboot of " + NodeName.of(node) + ", " + missing.get());
        } else {
            waitFor(node, missing.get());
        }
    }

    private void rebalance() {
        for (String id : round.getMovedServiceIdsList()) {
            ExpectedStatus.emptyOn(
                    () -> RebalancingGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                            .rebalance(RebalanceRequest.newBuilder().addServiceIds(id).build()),
                    Status.Code.FAILED_PRECONDITION,
                    Status.Code.NOT_FOUND);
        }
        enter(Step.ENDED, round.getStatus());
    }

    private void restore(Node node) {
        setAvailability(node, Availability.DRAIN, round.getTurn().getAvailability());
    }

    /** Any other availability is a person's choice, and stays. */
    private void setAvailability(Node node, Availability from, Availability to) {
        client.nodes().update(node.getId(),
                spec -> spec.getAvailability() == from ? spec.toBuilder().setAvailability(to).build() : spec);
    }

    private boolean isCalledOff() {
        return round.getCancelled() || (round.getUnattended() && window.openSince(now).isEmpty());
    }

    private boolean hasLasted(Duration time) {
        return !now.isBefore(Times.of(round.getStepBegan()).plus(time));
    }

    private void waitFor(Node node, String why) {
        round.setStatus(NodeName.of(node) + " waits: " + why);
    }

    private void giveUp() {
        finish(round.getCancelled() ? "the rolling reboot was cancelled"
                : "the rolling reboot stopped waiting (" + round.getStatus() + ")");
    }

    private void finish(String status) {
        if (round.getNodeIdsCount() + round.getSkippedCount() == 0) {
            round.clearPostponed();
        } else if (round.getUnattended()) {
            round.setPostponed(round.getPostponed() + 1);
        }
        enter(Step.BALANCING, status);
    }

    private void fail(String status) {
        round.setFailed(true);
        enter(Step.ENDED, status);
    }

    private void enter(Step step, String status) {
        round.setStep(step).setStepBegan(Times.of(now)).setStatus(status);
    }
}
