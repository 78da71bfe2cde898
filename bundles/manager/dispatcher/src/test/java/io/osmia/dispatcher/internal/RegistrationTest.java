package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.model.FeatureLevel;
import io.osmia.roles.Membership;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Registration of nodes, and what keeps a session alive (rules 6.3 to 6.5). */
class RegistrationTest extends DispatcherScene {

    @Test
    void aSecondSessionReplacesTheFirst() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        RecordingSink<SessionMessage> first = open("n", "");
        String second = register("n");

        assertThat(second).isNotEqualTo(first.messages.getFirst().getSessionId());
        assertRefused(first.ended, Status.Code.INVALID_ARGUMENT, "session invalid");
        assertRefused(
                beat("n", first.messages.getFirst().getSessionId()).failure,
                Status.Code.INVALID_ARGUMENT,
                "session invalid");
    }

    @Test // rule 8.9.4
    void aNodeOfAnIncompatibleReleaseIsRefusedAndHasTheReasonOnceItIsDown() {
        String reason = "node old runs Osmia 1.2.0, which does not work with the leader's " + FeatureLevel.RELEASE
                + "; upgrade the node to " + FeatureLevel.RELEASE + ", which keeps its state";
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();

        assertRefused(openAs(FeatureLevel.CURRENT - 2).ended, Status.Code.FAILED_PRECONDITION, reason);
        assertThat(node("n").getStatus().getState()).as("it has time for an upgrade")
                .isEqualTo(NodeStatus.State.UNKNOWN);

        simulation.advance(Duration.ofMinutes(1));
        openAs(FeatureLevel.CURRENT - 2);
        assertThat(node("n").getStatus()).extracting(NodeStatus::getState, NodeStatus::getMessage)
                .containsExactly(NodeStatus.State.DOWN, reason);

        assertThat(openAs(FeatureLevel.CURRENT + 2).ended.getDescription()).contains("upgrade the managers first");
        for (int level = FeatureLevel.CURRENT - 1; level <= FeatureLevel.CURRENT + 1; level++) {
            assertThat(openAs(level).ended).isNull();
            assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        }
    }

    private RecordingSink<SessionMessage> openAs(int level) {
        SessionRequest.Builder request = SessionRequest.newBuilder();
        request.getDescriptionBuilder().setHostname("old").getEngineBuilder().setEngineVersion("1.2.0")
                .putLabels(FeatureLevel.LABEL, Integer.toString(level));
        RecordingSink<SessionMessage> sink = new RecordingSink<>();
        dispatching.session(caller("n"), request.build(), sink, simulation.now());
        simulation.advance(Duration.ofSeconds(1));
        return sink;
    }

    @Test
    void aSessionThatIsKnownIsKeptWithItsNewDescription() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        RecordingSink<SessionMessage> first = open("n", "");
        String id = first.messages.getFirst().getSessionId();

        RecordingSink<SessionMessage> again = open("n", id);

        assertThat(again.messages.getFirst().getSessionId()).isEqualTo(id);
        assertThat(first.ended).isNull();
    }

    @Test
    void tooManyRegistrationsAreRefusedUntilTheLastAcceptedOneIsOld() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        for (int i = 0; i < 3; i++) {
            assertThat(open("n", "").ended).isNull();
        }
        assertRefused(
                open("n", "").ended,
                Status.Code.UNAVAILABLE,
                "node n exceeded rate limit count of registrations");

        simulation.advance(Duration.ofMillis(8001));

        assertThat(open("n", "").ended).isNull();
    }

    @Test
    void aNodeThatDoesNotExistIsNotRegistered() {
        begin();
        assertRefused(open("nobody", "").ended, Status.Code.UNKNOWN, "node not found");
    }

    @Test
    void aFoundingOrRestoredManagerTriesAgainUntilItsNodeIsStored() {
        begin();
        assertRefused(open("leader", "").ended, Status.Code.ABORTED, "dispatcher is stopped");

        Objects.create(store, Objects.node("from-the-backup", NodeStatus.State.READY));
        assertRefused(open("leader", "").ended, Status.Code.ABORTED, "dispatcher is stopped");

        Objects.create(store, Objects.node("leader", NodeStatus.State.UNKNOWN));
        assertThat(open("leader", "").ended).isNull();
    }

    @Test
    void aHeartbeatGivesThePeriodAndNeedsTheSession() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        String session = register("n");

        HeartbeatResponse response = beat("n", session).value;

        assertThat(response).isNotNull();
        assertThat(response.getPeriod().getSeconds()).isEqualTo(5);
        assertRefused(beat("n", "wrong").failure, Status.Code.INVALID_ARGUMENT, "session invalid");
        assertRefused(beat("n", "").failure, Status.Code.INVALID_ARGUMENT, "session invalid");
    }

    @Test
    void aHeartbeatOfAnUnregisteredNodeIsRefused() {
        begin();
        assertRefused(beat("nobody", "any").failure, Status.Code.NOT_FOUND, "node not registered");
    }

    /** Starts the dispatcher with a node n and a cluster object, which holds the heartbeat period. */
    private void beginInCluster() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        store.update(Objects.TERM, tx -> tx.create(
                Table.CLUSTERS, Cluster.newBuilder().setId("cluster").build()));
        begin();
    }

    private void changePeriod(Duration period) {
        changeCluster(cluster -> cluster.getSpecBuilder().getDispatcherBuilder().setHeartbeatPeriod(Times.of(period)));
    }

    @Test // rule 6.2.3
    void aChangedPeriodCountsFromTheNextHeartbeatOn() {
        beginInCluster();
        String session = register("n");

        changePeriod(Duration.ofSeconds(60));

        HeartbeatResponse response = beat("n", session).value;
        assertThat(response).isNotNull();
        assertThat(response.getPeriod().getSeconds()).isEqualTo(60);
        simulation.advance(Duration.ofSeconds(179));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
    }

    @Test // rule 6.2.3
    void aPeriodThatNobodyCouldKeepIsNotHandedOut() {
        beginInCluster();
        String session = register("n");
        changePeriod(Duration.ofNanos(5));
        assertThat(beat("n", session).value.getPeriod().getSeconds()).isEqualTo(1);
        simulation.advance(Duration.ofSeconds(1));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
    }

    @Test // rule 6.1
    void everyPeriodThatIsHandedOutIsJittered() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        Dispatching jittering = make(Duration.ofMillis(500));
        simulation.add("dispatcher", jittering);
        Set<Integer> periods = new HashSet<>();
        RecordingSink<SessionMessage> session = open(jittering, "n", "");
        for (int i = 0; i < 20; i++) {
            RecordingAnswer<HeartbeatResponse> answer = new RecordingAnswer<>();
            jittering.heartbeat(caller("n"), session.last().getSessionId(), answer, simulation.now());
            com.google.protobuf.Duration period = answer.value.getPeriod();
            Duration time = Duration.ofSeconds(period.getSeconds(), period.getNanos());
            assertThat(time).isBetween(Duration.ofMillis(4500), Duration.ofMillis(5500));
            periods.add(period.getNanos());
        }
        assertThat(periods).hasSizeGreaterThan(15);
    }

    @Test // rule 6.2.3
    void aTimerThatRunsKeepsItsDeadlineWhenThePeriodChanges() {
        beginInCluster();
        register("n");
        changePeriod(Duration.ofSeconds(60));
        simulation.advance(Duration.ofSeconds(15));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
    }

    @Test // rule 6.5.1
    void heartbeatsWriteNothing() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        String session = register("n");
        long version = store.view().version();
        for (int i = 0; i < 10; i++) {
            beat("n", session);
            simulation.advance(PERIOD);
        }
        assertThat(store.view().version()).isEqualTo(version);
    }

    @Test // rules 6.4.3 and 7.9.4
    void theAddressOfAForwardedCallerIsTheOneItCameFrom() {
        Objects.create(store, Objects.node("n", NodeStatus.State.READY));
        begin();
        Caller forwarded = new Caller("n", "swarm-worker", "cluster", "[2001:db8::7]:5000", false, false, true);
        RecordingSink<SessionMessage> sink = new RecordingSink<>();
        dispatching.session(forwarded, SessionRequest.getDefaultInstance(), sink, simulation.now());
        simulation.settle();
        assertThat(sink.last().getNode().getStatus().getAddr()).isEqualTo("2001:db8::7");

        Caller elsewhere = new Caller("n", "swarm-worker", "cluster", "", false, false, true);
        dispatching.session(elsewhere, SessionRequest.getDefaultInstance(), new RecordingSink<>(), simulation.now());
        simulation.settle();
        assertThat(node("n").getStatus().getAddr()).isEqualTo("2001:db8::7");
    }

    @Test
    void aManagerThatConnectsOverLoopbackHasItsAdvertisedAddress() {
        Objects.create(store, Objects.node("leader", NodeStatus.State.READY));
        begin();
        dispatching.session(new Caller("leader", "swarm-manager", "cluster", "127.0.0.1:5000", false),
                SessionRequest.getDefaultInstance(), new RecordingSink<>(), simulation.now());
        assertThat(addressOfTheLeader()).isEqualTo("10.0.0.1");

        members.set(0, new Membership.Member(1, "leader", "m1.test:4242", "", true, true));
        dispatching.managersChanged();
        assertThat(addressOfTheLeader()).isEqualTo("10.0.0.1");
        dispatching.resolved("m1.test", "10.0.0.9");
        assertThat(addressOfTheLeader()).isEqualTo("10.0.0.9");

        simulation.advance(PERIOD.multipliedBy(4));
        dispatching.managersChanged();
        simulation.advance(PERIOD);
        assertThat(node("leader").getStatus().getState()).isEqualTo(NodeStatus.State.DOWN);
    }

    private String addressOfTheLeader() {
        simulation.advance(PERIOD.dividedBy(5));
        return node("leader").getStatus().getAddr();
    }
}
