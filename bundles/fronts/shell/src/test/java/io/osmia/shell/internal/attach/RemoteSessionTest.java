package io.osmia.shell.internal.attach;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.osmia.ShellStart;
import io.osmia.wire.osmia.ShellsGrpc;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RemoteSessionTest {

    @Test
    @Timeout(60)
    void aCallThatEndsBeforeItsFirstMessageReportsItsStatus() {
        ManagedChannel nobody = InProcessChannelBuilder.forName("nobody").directExecutor().build();
        RemoteSession session = new RemoteSession(
                Surroundings.inNode(InputStream.nullInputStream(), System.out, System.err, Map.of(), nobody));
        try {
            assertThatThrownBy(() -> session.run(ShellsGrpc.newStub(nobody), ShellStart.getDefaultInstance(), false))
                    .hasMessageStartingWith("UNAVAILABLE");
        } finally {
            nobody.shutdownNow();
        }
    }
}
