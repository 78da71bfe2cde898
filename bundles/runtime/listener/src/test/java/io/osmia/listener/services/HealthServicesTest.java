package io.osmia.listener.services;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class HealthServicesTest {

    @Test
    void aFirstCallDuringTheStopFindsTheServiceClosed() throws IOException {
        HealthServices.Standard health = new HealthServices.Standard(new Services());
        health.close();

        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name).addService(health.service()).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            assertThat(HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance()).getStatus())
                    .isEqualTo(ServingStatus.NOT_SERVING);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
