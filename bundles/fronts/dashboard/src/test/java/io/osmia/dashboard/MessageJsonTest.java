package io.osmia.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MessageJsonTest {

    @Test
    void aSpecComesBackUnchangedWithThePayloadOfAVendor() throws IOException {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().putLabels("a", "<b>");
        spec.getGlobalBuilder();
        spec.getTaskBuilder().setForceUpdate(-1).getGenericBuilder().setKind("vm").getPayloadBuilder()
                .setTypeUrl("example.org/Machine").setValue(ByteString.copyFromUtf8("not protobuf"));

        String json = MessageJson.print(spec.build(), _ -> {});

        assertThat(json).contains("\"typeUrl\":\"example.org/Machine\"", "\"networks\":[]");
        assertThat(ServiceSpec.parseFrom(MessageJson.parse(json, ServiceSpec.getDescriptor()).toByteString()))
                .isEqualTo(spec.build());
    }

    @Test
    void pagesGetTheMethodsOfClientsUnderDistinctNames() {
        assertThat(ApiMethod.named("Control/GetService").descriptor(MemoryBudget.PROCESS.lease(MemoryShare.VIEWERS))
                .getFullMethodName())
                .isEqualTo("docker.swarmkit.v1.Control/GetService");
        assertThat(ApiMethod.named("ManagerState/GetLogKeys")).isNull();
    }
}
