package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ServiceSpec;
import org.junit.jupiter.api.Test;

class DockerSocketTest {

    private static final ServiceSpec PROXY = mounting(DockerSocket.PATH);

    private static ServiceSpec mounting(String source) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("proxy");
        spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setSource(source).setTarget("/s");
        return spec.build();
    }

    @Test
    void theMarkChoosesSwarmModeAndCanBeHidden() {
        assertThat(DockerSocket.of(PROXY)).isEqualTo(DockerSocket.AS_WRITTEN);
        assertThat(DockerSocket.of(DockerSocket.mark(PROXY))).isEqualTo(DockerSocket.SWARM);
        assertThat(DockerSocket.of(DockerSocket.mark(mounting("//run/docker.sock")))).isEqualTo(DockerSocket.SWARM);
        assertThat(DockerSocket.unmark(DockerSocket.mark(PROXY))).isEqualTo(PROXY);
        assertThat(DockerSocket.mark(mounting("/srv/run/docker.sock"))).isEqualTo(mounting("/srv/run/docker.sock"));
    }

    @Test
    void theLabelOverridesTheMark() {
        ServiceSpec.Builder viewer = PROXY.toBuilder();
        viewer.getAnnotationsBuilder().putLabels(ServiceSettings.DOCKER_SOCKET.key(), "viewer");

        assertThat(DockerSocket.of(DockerSocket.mark(viewer.build()))).isEqualTo(DockerSocket.VIEWER);
    }

    @Test
    void anUpdateKeepsTheSocketOfTheStoredService() {
        ServiceSpec marked = DockerSocket.mark(PROXY);

        assertThat(DockerUpdate.of(PROXY, true, marked)).isEqualTo(marked);
        assertThat(DockerUpdate.of(PROXY, true, PROXY)).isEqualTo(PROXY);
        assertThat(DockerUpdate.of(PROXY, true, mounting("/data"))).isEqualTo(marked);
    }
}
