package io.osmia.docker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.http.HttpException;
import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeptLabelsTest {

    private static final String ADDRESSES = "osmia.port-addresses";
    private static final String ORDER = "osmia.depends-on";

    private final List<String> warnings = new ArrayList<>();
    private final ServiceSpec stored =
            spec(Map.of(ADDRESSES, "127.0.0.1:5432,127.0.0.1:9000", ORDER, "s_db,s_pruned"), 80, 5432, 9000);

    @Test
    void aDeploymentKeepsTheAddressesOfItsPortsAndTheOrderOfItsServices() throws HttpException {
        assertThat(update(spec(Map.of(), 80, 5432)))
                .isEqualTo(spec(Map.of(ADDRESSES, "127.0.0.1:5432", ORDER, "s_db"), 80, 5432));
        assertThat(warnings).hasSize(2).allMatch(text -> text.contains("give it an empty value"));
    }

    @Test
    void aPortWithAnotherNumberMayHaveLostItsAddress() {
        assertThatThrownBy(() -> update(spec(Map.of(), 80, 5433, 9000)))
                .hasMessageContaining("set the service label " + ADDRESSES);
    }

    @Test
    void aRequestThatSetsTheLabelsDecides() throws HttpException {
        ServiceSpec given = spec(Map.of(ADDRESSES, "", ORDER, ""), 5433);
        assertThat(update(given)).isEqualTo(given);
        assertThat(warnings).isEmpty();
    }

    private ServiceSpec update(ServiceSpec given) throws HttpException {
        return KeptLabels.of(stored, given, "s_db"::equals, warnings::add);
    }

    private static ServiceSpec spec(Map<String, String> labels, int... ports) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("s_web").putLabels(Ownership.STACK_LABEL, "s").putAllLabels(labels);
        for (int port : ports) {
            spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(port).setTargetPort(80);
        }
        return spec.build();
    }
}
