package io.osmia.wire;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import io.grpc.Metadata;
import io.grpc.Status;
import io.osmia.wire.osmia.Refusals;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodesTest {

    @Test
    void theProtocolListsEachCode() {
        assertThat(Refusals.Code.getDescriptor().getValues()).map(EnumValueDescriptor::getName)
                .containsExactlyInAnyOrderElementsOf(Stream.of(RefusalCode.values()).map(RefusalCode::name).toList());
    }

    @Test
    void aRefusalKeepsItsReasonWithAnyText() {
        Metadata trailers = new Metadata();
        RefusalReason.of(RefusalCode.PORT_IN_USE.about("web").on(Status.INVALID_ARGUMENT)).addTo(trailers);

        assertThat(RefusalReason.of(Status.UNKNOWN.withDescription("update out of sequence").asException(trailers)))
                .isEqualTo(RefusalCode.PORT_IN_USE.about("web"));
    }

    @Test
    void theRefusalOfAnOlderManagerIsKnownByItsText() {
        assertThat(RefusalReason.of(Status.INVALID_ARGUMENT
                .withDescription("port '80' is already in use by service 'web' (id) as an ingress port").asException()))
                .isEqualTo(RefusalCode.PORT_IN_USE.about("web"));
        assertThat(KnownTexts.refusal("network n is in use by task t"))
                .isEqualTo(RefusalCode.NETWORK_HAS_TASK.about("t"));
        assertThat(KnownTexts.refusal("network n is in use by service s")).isEqualTo(RefusalReason.OTHER);
    }

    @Test
    void theCodeOfAnUpdateHoldsUntilTheMessageChanges() throws IOException {
        UpdateStatus stored = UpdateStatus.parseFrom(UpdateCodes
                .set(UpdateStatus.newBuilder().setState(UpdateState.UPDATING), UpdateCode.PROMOTABLE, "any text")
                .build().toByteArray());

        assertThat(UpdateCodes.of(stored)).isEqualTo(UpdateCode.PROMOTABLE);
        assertThat(UpdateCodes.of(stored.toBuilder().setMessage("update in progress").build()))
                .isEqualTo(UpdateCode.PLAIN_UPDATE);
    }
}
