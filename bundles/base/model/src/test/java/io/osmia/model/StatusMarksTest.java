package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import org.junit.jupiter.api.Test;

/** Marks decide whatever the text says. */
class StatusMarksTest {

    @Test
    void aRejectionByAManagerIsKnownByItsMark() {
        Task.Builder task =
                Rejections.reject(Task.getDefaultInstance(), "any", "why", Timestamp.getDefaultInstance()).toBuilder();
        assertThat(Rejections.byManager(task.build())).isTrue();
        task.getStatusBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        assertThat(Rejections.byManager(task.build())).isFalse();
    }

    @Test
    void massSilenceIsKnownByItsMark() {
        Node.Builder node = Node.newBuilder();
        MassSilence.mark(node.getStatusBuilder().setMessage("any"), true);
        assertThat(MassSilence.includes(node.build())).isTrue();
        node.getStatusBuilder().setMessage("another");
        assertThat(MassSilence.includes(node.build())).isFalse();
    }
}
