package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.NodeMachine;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several machines with the certificate of one node (rules 6.4.7 to 6.4.10). */
class ClonesTest extends DispatcherScene {

    private static final NodeMachine ORIGINAL = new NodeMachine("first", "192.0.2.1", "db");
    private static final NodeMachine REBOOTED = new NodeMachine("rebooted", "192.0.2.1", "db");
    private static final NodeMachine COPY = new NodeMachine("copy", "192.0.2.2", "db");

    /** The stream of the last machine that was admitted. */
    private RecordingSink<SessionMessage> session = new RecordingSink<>();

    /** Starts a leader with what the former one has stored. */
    private void lead(NodeMachine holder, NodeMachine... clones) {
        Node.Builder node = Objects.node("n", NodeStatus.State.READY).toBuilder().setDescription(description(holder));
        node.getStatusBuilder().setAddr(holder.address());
        Objects.create(store, NodeMachine.withClones(node.build(), List.of(clones)));
        begin();
    }

    private void run(NodeMachine holder, NodeMachine... clones) {
        lead(holder, clones);
        assertThat(registers(holder)).isTrue();
    }

    private static NodeDescription description(NodeMachine machine) {
        NodeDescription.Builder description = NodeDescription.newBuilder().setHostname(machine.hostname());
        if (!machine.instance().isEmpty()) {
            description.getEngineBuilder().putLabels(NodeMachine.INSTANCE, machine.instance());
        }
        return description.build();
    }

    private boolean registers(NodeMachine machine) {
        return registers(machine, "");
    }

    private boolean registers(NodeMachine machine, String formerSession) {
        RecordingSink<SessionMessage> sink = new RecordingSink<>();
        dispatching.session(new Caller("n", "swarm-worker", "cluster", machine.address() + ":5000", false),
                SessionRequest.newBuilder().setSessionId(formerSession).setDescription(description(machine)).build(),
                sink, simulation.now());
        simulation.advance(Duration.ofMillis(100));
        if (sink.ended != null) {
            assertThat(RefusalReason.of(sink.ended).code()).isEqualTo(RefusalCode.NODE_IN_USE);
            return false;
        }
        session = sink;
        return true;
    }

    private void heartbeats(int count, NodeMachine... refused) {
        for (int i = 0; i < count; i++) {
            assertThat(refused).noneMatch(this::registers);
            simulation.advance(PERIOD);
            assertThat(beat("n", session.last().getSessionId()).failure).isNull();
            simulation.settle();
        }
    }

    private void processEnds() {
        dispatching.cancelled(session, simulation.now());
    }

    private List<NodeMachine> clones() {
        return NodeMachine.clones(node("n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.2", "192.0.2.1"}) // the second one is behind the same NAT
    void aLiveSessionKeepsItsNodeAndTheCloneIsStoredUntilItIsGone(String address) {
        NodeMachine copy = new NodeMachine("copy", address, "db");
        run(ORIGINAL);
        heartbeats(1, copy);
        long version = store.view().version();
        heartbeats(30, copy);
        assertThat(store.view().version()).isEqualTo(version);
        assertThat(NodeMachine.of(node("n"))).isEqualTo(ORIGINAL);
        assertThat(clones()).containsExactly(copy);
        heartbeats(12);
        assertThat(clones()).isEmpty();
    }

    @Test
    void agentsWithoutAnInstanceDifferByAddressOrHostName() {
        NodeMachine stock = new NodeMachine("", "192.0.2.1", "db");
        run(stock);
        heartbeats(2, new NodeMachine("", "192.0.2.2", "db"), new NodeMachine("", "192.0.2.1", "a,b/c"));
        assertThat(clones()).extracting(NodeMachine::toString).containsExactly("db at 192.0.2.2", "a_b_c at 192.0.2.1");
        assertThat(registers(stock)).as("a restart").isTrue();
        assertThat(registers(ORIGINAL)).as("an upgrade").isTrue();
    }

    @Test
    void theOriginalRestartsAndRebootsWhileItsCloneWaits() {
        run(ORIGINAL);
        heartbeats(1, COPY);
        for (NodeMachine returning : List.of(ORIGINAL, REBOOTED)) {
            processEnds();
            simulation.advance(Duration.ofHours(1));
            assertThat(Collections.nCopies(5, COPY)).noneMatch(this::registers);
            assertThat(registers(new NodeMachine("rebooted-copy", COPY.address(), "db"))).isFalse();
            assertThat(registers(returning)).isTrue();
            assertThat(clones()).containsExactly(COPY);
        }
    }

    @Test
    void aNewLeaderRefusesAStoredCloneAlsoIfTheOriginalIsLate() {
        lead(ORIGINAL, COPY);
        simulation.advance(Duration.ofMinutes(5));
        assertThat(registers(COPY)).isFalse();
        assertThat(registers(ORIGINAL)).isTrue();
    }

    @Test
    void aNewLeaderWaitsForTheOriginalBeforeItAdmitsAnUnknownMachine() {
        lead(ORIGINAL);
        simulation.advance(Duration.ofSeconds(9));
        assertThat(registers(COPY)).isFalse();
        simulation.advance(Duration.ofSeconds(1));
        assertThat(registers(COPY)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3600})
    void anOriginalThatWasCutOffDoesNotTakeItsNodeBackFromTheCopy(int secondsWithoutTheCopy) {
        lead(COPY);
        simulation.advance(Duration.ofSeconds(secondsWithoutTheCopy));
        assertThat(registers(ORIGINAL, "former")).isFalse();
        simulation.advance(Duration.ofSeconds(1));
        assertThat(clones()).containsExactly(ORIGINAL);
        assertThat(registers(COPY, "later")).isTrue();
    }

    @Test
    void aRestoredClusterAdmitsAMachineThatHasRebootedSinceTheBackup() {
        lead(ORIGINAL);
        assertThat(registers(REBOOTED, "former")).isTrue();
    }

    @Test
    void aNewLeaderAdmitsARebootedMachineAtOnce() {
        lead(ORIGINAL, COPY);
        assertThat(registers(REBOOTED)).isTrue();
    }

    @Test
    void aNewLeaderAdmitsAStockAgentThatComesOverAnotherInterface() {
        lead(new NodeMachine("", "192.0.2.1", "db"));
        assertThat(registers(new NodeMachine("", "198.51.100.1", "db"), "former")).isTrue();
    }

    @Test
    void aRestartWithANewAddressIsAdmittedAtOnce() {
        run(ORIGINAL);
        assertThat(registers(new NodeMachine(ORIGINAL.instance(), "192.0.2.9", "renamed"))).isTrue();
    }

    @Test
    void aRebootAfterAPowerCutWaitsOnlyForTheResetOfItsFormerConnection() {
        run(ORIGINAL);
        int sent = session.messages.size();
        assertThat(registers(REBOOTED)).isFalse();
        assertThat(session.messages).hasSize(sent + 1);
        processEnds();
        assertThat(registers(REBOOTED)).isTrue();
        heartbeats(2);
        assertThat(clones()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMovedNodeIsNoCloneAndIsAdmittedBeforeItIsDown(boolean closes) {
        run(ORIGINAL);
        assertThat(registers(COPY)).isFalse();
        beat("n", session.last().getSessionId()); // sent before the move
        if (closes) {
            processEnds();
        }
        assertThat(registers(COPY)).isFalse();
        simulation.advance(Duration.ofMillis(closes ? 3000 : 7500));
        assertThat(node("n").getStatus().getState()).isEqualTo(NodeStatus.State.READY);
        assertThat(registers(COPY)).isTrue();
        heartbeats(2);
        assertThat(clones()).isEmpty();
    }

    @Test
    void theNamedSuccessorTakesOverOnceTheOriginalIsSilent() {
        run(ORIGINAL, COPY);
        Node.Builder node = node("n").toBuilder();
        node.getSpecBuilder().getAnnotationsBuilder().putLabels(NodeMachine.SUCCESSOR, COPY.address());
        store.update(Objects.TERM, tx -> tx.update(Table.NODES, node.build()));
        heartbeats(2, COPY);
        simulation.advance(PERIOD.multipliedBy(2));
        assertThat(registers(COPY)).isTrue();
        heartbeats(1, ORIGINAL);
        assertThat(clones()).containsExactly(ORIGINAL);
    }

    @Test
    void aCopyThatLeadsAfterARecoveryAdmitsItself() {
        dispatching.ownInstance(COPY.instance());
        lead(ORIGINAL, COPY);
        assertThat(registers(COPY)).isTrue();
        assertThat(clones()).isEmpty();
    }
}
