package io.osmia.control.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointRulesTest {

    /** The text of the refusal; empty when there is none. */
    private static String refusal(Consumer<ServiceSpec.Builder> change) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage("nginx");
        change.accept(spec);
        spec.getAnnotationsBuilder().setName("web");
        spec.getReplicatedBuilder();
        return ServiceRules.check(spec.build()).map(Object::toString).orElse("");
    }

    private static Consumer<ServiceSpec.Builder> in(String network) {
        return spec -> spec.getTaskBuilder().addNetworksBuilder().setTarget(network);
    }

    private static Consumer<ServiceSpec.Builder> publishing(int published, PublishMode mode) {
        return spec -> spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(published).setTargetPort(80)
                .setPublishMode(mode);
    }

    @Test
    void unknownProtocolsAndModesAreRefused() {
        assertThat(refusal(spec -> spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setProtocolValue(7)))
                .contains("unknown protocol 7");
        assertThat(
                refusal(spec -> spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishModeValue(7)))
                .contains("unknown publish mode 7");
    }

    @Test
    void theNetworkOfTheMachineStandsAloneAndTranslatesNoPort() {
        assertThat(refusal(in("host").andThen(publishing(80, PublishMode.HOST)))).isEmpty();
        assertThat(refusal(in("host").andThen(in("back")))).contains("cannot be combined");
        assertThat(refusal(in("host").andThen(publishing(80, PublishMode.INGRESS)))).contains("open their ports");
        assertThat(refusal(in("host").andThen(publishing(8080, PublishMode.HOST)))).contains("open their ports");
    }

    @Test
    void theBridgeIsForContainers() {
        assertThat(refusal(in("bridge").andThen(in("back")).andThen(publishing(80, PublishMode.INGRESS)))).isEmpty();
        assertThat(refusal(
                in("bridge").andThen(spec -> spec.getTaskBuilder().getContainerBuilder().setImage("osmia/host"))))
                .contains("container engine");
    }

    @Test
    void settingsOfNamesAreChecked() {
        assertThat(refusal(spec -> spec.getTaskBuilder().getContainerBuilder().getDnsConfigBuilder()
                .addNameservers("10.0.0.2").addNameservers("fd00::2").addSearch("a.test").addOptions("ndots:2")))
                .isEmpty();
        assertThat(refusal(
                spec -> spec.getTaskBuilder().getContainerBuilder().getDnsConfigBuilder().addNameservers("10.2")))
                .contains("not an IP address");
        assertThat(refusal(spec -> spec.getTaskBuilder().getContainerBuilder().getDnsConfigBuilder().addSearch("a\nb")))
                .contains("not one word");
        assertThat(refusal(spec -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.LIST_STARTING.key(), "yes")))
                .contains("true or false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1:80                        | names the port ':80', which the service does not publish
            127.0.0.1:8080/udp                  | names the port ':8080/udp'
            127.0.0.1:8080:80                   | like 127.0.0.1, 127.0.0.1:5432
            10.0.0.1/24                         | is not an IPv4 address or subnet
            127.0.0.1:8080-80                   | ends before it begins
            127.0.0.1:1-60000,127.0.0.2:1-60000 | more than 65535 ports
            127.0.0.1:8080                      | if the service is in an overlay network
            """)
    void anAddressThatWouldNotLimitThePortIsRefused(String label, String cause) {
        assertThat(refusal(publishing(8080, PublishMode.HOST)
                .andThen(spec -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.PORT_ADDRESSES.key(), label))))
                .contains(cause);
    }
}
