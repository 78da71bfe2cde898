package io.osmia.control.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ServiceSpec;
import org.junit.jupiter.api.Test;

class DockerSocketRulesTest {

    private static ServiceSpec.Builder mounting(String source, String label) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("proxy").putLabels(ServiceSettings.DOCKER_SOCKET.key(), label);
        spec.getReplicatedBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage("proxy").addMountsBuilder().setSource(source)
                .setTarget("/s");
        return spec;
    }

    private static String refusal(ServiceSpec.Builder spec) {
        return ServiceRules.check(spec.build()).map(Object::toString).orElse("");
    }

    @Test
    void aLabelThatWouldBeIgnoredIsRefused() {
        assertThat(refusal(mounting(DockerSocket.PATH, "viewer"))).isEmpty();
        assertThat(refusal(mounting(DockerSocket.PATH, "view"))).contains("'view': use viewer or engine or swarm");
        assertThat(refusal(mounting("/var/run", "viewer"))).contains("needs a bind mount");

        ServiceSpec.Builder misplaced = mounting(DockerSocket.PATH, "swarm");
        misplaced.getTaskBuilder().getContainerBuilder().putLabels(ServiceSettings.DOCKER_SOCKET.key(), "viewer");
        assertThat(refusal(misplaced)).contains("deploy.labels");
    }
}
