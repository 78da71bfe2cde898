package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Marks decide whatever the text says, and the statuses of release 1.0.0 keep their meaning. */
class StatusMarksTest {

    @Test
    void aRejectionByAManagerIsKnownByItsMarkOrItsReleasedText() {
        Task.Builder task =
                Rejections.reject(Task.getDefaultInstance(), "any", "why", Timestamp.getDefaultInstance()).toBuilder();
        assertThat(Rejections.byManager(task.build())).isTrue();
        task.getStatusBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        assertThat(Rejections.byManager(task.build())).isFalse();
        for (String enforcer : List.of("constraint", "volume")) {
            task.getStatusBuilder().setMessage("task rejected by " + enforcer + " enforcer");
            assertThat(Rejections.byManager(task.build())).isTrue();
        }
    }

    @Test
    void massSilenceIsKnownByItsMarkOrItsReleasedText() {
        Node.Builder node = Node.newBuilder();
        MassSilence.mark(node.getStatusBuilder().setMessage("any"), true);
        assertThat(MassSilence.includes(node.build())).isTrue();
        node.getStatusBuilder().setMessage("written by an older leader, which keeps the mark");
        assertThat(MassSilence.includes(node.build())).isFalse();
        node.getStatusBuilder().setMessage("silent together with many other nodes");
        assertThat(MassSilence.includes(node.build())).isTrue();
    }

    @Test
    void theTwoReleasedMeaningsOfField1002AreKeptApart() {
        TaskStatus waiting = released(UnknownFieldSet.Field.newBuilder().addFixed32("why".hashCode()));
        assertThat(waiting).matches(VolumeWait::is).doesNotMatch(Interruptions::isWithdrawn);
        assertThat(VolumeWait.set(waiting, "why", false)).doesNotMatch(VolumeWait::is);
        assertThat(released(UnknownFieldSet.Field.newBuilder().addVarint(1)))
                .matches(Interruptions::isWithdrawn).doesNotMatch(VolumeWait::is);
    }

    private static TaskStatus released(UnknownFieldSet.Field.Builder field) {
        return TaskStatus.newBuilder().setErr("why")
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(1002, field.build()).build()).build();
    }
}
