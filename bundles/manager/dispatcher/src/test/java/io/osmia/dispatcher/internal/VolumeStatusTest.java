package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.Table;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.swarmkit.Assignment;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest.VolumeStatusUpdate;
import io.osmia.wire.swarmkit.UpdateVolumeStatusResponse;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAssignment;
import io.osmia.wire.swarmkit.VolumePublishStatus.State;
import io.osmia.wire.swarmkit.VolumeSecret;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Volume assignments to a node, and the node's reports on volumes (rules 6.8 and 6.9.10). */
class VolumeStatusTest extends DispatcherScene {

    private String session;

    @BeforeEach
    void aNodeAndAVolume() {
        Volume.Builder volume = Volume.newBuilder().setId("v1");
        volume.getSpecBuilder().getDriverBuilder().setName("folders");
        volume.getSpecBuilder().addSecretsBuilder().setKey("password").setSecret("s1");
        volume.getVolumeInfoBuilder().setVolumeId("data").putVolumeContext("a", "b");
        volume.addPublishStatusBuilder().setNodeId("n").putPublishContext("c", "d")
                .putPublishContext(VolumeKeys.DRIVER_NODE_ID, "n-csi");
        Objects.create(store, Objects.node("n", NodeStatus.State.READY), Objects.secret("s1"));
        store.update(Objects.TERM, tx -> tx.create(Table.VOLUMES, volume.build()));
        begin();
        session = register("n");
    }

    private void change(Consumer<Volume.Builder> change) {
        store.update(Objects.TERM, tx -> {
            Volume.Builder volume = tx.get(Table.VOLUMES, "v1").toBuilder();
            change.accept(volume);
            return tx.update(Table.VOLUMES, volume.build());
        });
        simulation.advance(Duration.ofSeconds(1));
    }

    private void entry(State state) {
        change(volume -> volume.getPublishStatusBuilder(0).setState(state));
    }

    private State entry() {
        return store.view().get(Table.VOLUMES, "v1").getPublishStatus(0).getState();
    }

    private static List<String> said(AssignmentsMessage message) {
        return message.getChangesList().stream().map(VolumeStatusTest::said).sorted().toList();
    }

    private static String said(AssignmentChange change) {
        Assignment item = change.getAssignment();
        String sign = change.getAction() == AssignmentAction.REMOVE ? "-" : "+";
        return sign + (item.hasVolume() ? "volume " + item.getVolume().getId() : "secret " + item.getSecret().getId());
    }

    private void report(String volumeId) {
        RecordingAnswer<UpdateVolumeStatusResponse> answer = new RecordingAnswer<>();
        VolumeStatusUpdate update = VolumeStatusUpdate.newBuilder().setId(volumeId).setUnpublished(true).build();
        dispatching.volumeStatus(caller("n"), session, List.of(update), answer);
        simulation.advance(Duration.ofSeconds(1));
        assertThat(answer.completed).isTrue();
    }

    @Test
    void aNodeIsToldWhenItMayPublishAndWhenItHasToEndThat() {
        RecordingSink<AssignmentsMessage> sink = follow("n", session);
        assertThat(sink.messages.getFirst().getChangesList()).isEmpty();
        entry(State.PUBLISHED);
        assertThat(said(sink.messages.getLast())).containsExactly("+secret s1", "+volume v1");
        assertThat(sink.messages.getLast().getChangesList())
                .filteredOn(change -> change.getAssignment().hasVolume())
                .extracting(change -> change.getAssignment().getVolume())
                .containsExactly(VolumeAssignment.newBuilder()
                        .setId("v1")
                        .setVolumeId("data")
                        .setDriver(store.view().get(Table.VOLUMES, "v1").getSpec().getDriver())
                        .putVolumeContext("a", "b")
                        .putPublishContext("c", "d")
                        .setAccessMode(store.view().get(Table.VOLUMES, "v1").getSpec().getAccessMode())
                        .addSecrets(VolumeSecret.newBuilder().setKey("password").setSecret("s1"))
                        .build());
        change(volume -> volume.getPublishStatusBuilder(0).setMessage("no news"));
        assertThat(sink.messages).hasSize(2);
        entry(State.PENDING_NODE_UNPUBLISH);
        assertThat(said(sink.messages.getLast())).containsExactly("-volume v1");
        entry(State.PENDING_UNPUBLISH);
        assertThat(said(sink.messages.getLast())).containsExactly("-secret s1");
    }

    @Test
    void aNewStreamTellsBothAgain() {
        entry(State.PUBLISHED);
        assertThat(said(follow("n", session).messages.getFirst())).containsExactly("+secret s1", "+volume v1");
        entry(State.PENDING_NODE_UNPUBLISH);
        assertThat(said(follow("n", session).messages.getFirst())).containsExactly("+secret s1", "-volume v1");
    }

    @Test
    void aNodeTakesLeaveOfAVolumeThatWasRemovedByForce() {
        entry(State.PUBLISHED);
        RecordingSink<AssignmentsMessage> sink = follow("n", session);
        removeByForce();
        assertThat(said(sink.messages.getLast())).containsExactly("-secret s1", "-volume v1");
        report("v1");
    }

    private void removeByForce() {
        store.update(Objects.TERM, tx -> {
            tx.delete(Table.VOLUMES, "v1");
            return true;
        });
        simulation.advance(Duration.ofSeconds(1));
    }

    @Test
    void aNodeThatIsTakingLeaveOfARemovedVolumeLosesItsSecret() {
        entry(State.PUBLISHED);
        RecordingSink<AssignmentsMessage> sink = follow("n", session);
        entry(State.PENDING_NODE_UNPUBLISH);
        assertThat(said(sink.messages.getLast())).containsExactly("-volume v1");
        removeByForce();
        assertThat(said(sink.messages.getLast())).containsExactly("-secret s1");
    }

    @Test
    void afterItsReportTheNodeIsShutOut() {
        entry(State.PUBLISHED);
        report("v1");
        assertThat(entry()).as("a report from before the tasks came back").isEqualTo(State.PUBLISHED);
        entry(State.PENDING_NODE_UNPUBLISH);
        report("unknown");
        assertThat(entry()).isEqualTo(State.PENDING_NODE_UNPUBLISH);
        report("v1");
        assertThat(entry()).isEqualTo(State.PENDING_UNPUBLISH);
    }
}
