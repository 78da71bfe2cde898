package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeLabelsTest {

    private final ServiceSpec.Builder spec = ServiceSpec.newBuilder();

    private String problemWith(String key, String value) {
        spec.getTaskBuilder().getContainerBuilder().putLabels(key, value);
        return ServiceSettings.TABLE.problem(spec.build()).orElse("");
    }

    @Test
    void aProbeHasOneOfThreeForms() {
        assertThat(Stream.of("http://:80", "http://:80/a?b=1", "tcp://:65535", "exec: sh -c 'a b'")
                .map(ProbeLabels::parse))
                .containsExactly(new Probe.Http(80, "/"), new Probe.Http(80, "/a?b=1"), new Probe.Tcp(65_535),
                        new Probe.Command(List.of("sh", "-c", "a b")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "true", "http://127.0.0.1:80/", "tcp://db:80", "http://:80@db/", "http://:80/a b",
        "http://:80/\r\nA:b",
        "https://a..b:443", "https://-a:443", "https://db/",
        "tcp://:0", "tcp://:65536", "tcp://:80/a", "exec: ", "exec:sh -c 'a"})
    void anythingElseIsRefusedAndHasNoEffectWhereItIsStored(String text) {
        assertThat(problemWith("osmia.role.a", text)).startsWith("container label osmia.role.a=");
        assertThat(problemWith("osmia.ready", text)).startsWith("container label osmia.ready=");
        assertThat(ProbeLabels.readiness(spec.getTask())).isEmpty();
        assertThat(ProbeLabels.roles(spec.getTask())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tasks", "preview", "NAME", "a.b", "a_b", "a-"})
    void aRoleNeedsAFreeDnsLabel(String name) {
        assertThat(problemWith("osmia.role." + name, "tcp://:80")).contains("cannot name a role");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "1500ms", "2h"})
    void aPeriodHasWholeSeconds(String period) {
        assertThat(problemWith("osmia.probe-period", period)).contains("from 1s to 1h");
    }

    @Test
    void aRoleIsASettingOfTheContainer() {
        assertThat(problemWith("osmia.role.a", "tcp://:80")).isEmpty();
        assertThat(ServiceSettings.TABLE.unknown(spec.build())).isEmpty();

        spec.getAnnotationsBuilder().putLabels("osmia.role.b", "tcp://:80");
        assertThat(problemWith("osmia.role.a", "tcp://:80")).contains("osmia.role.b belongs to the containers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"80=a | not publish port 80", "81=a | not publish port 81",
        "8080=b | no such role",
        "8080=a,8080=a | one role", "a | one role"})
    void aPortRoleNeedsItsPortAndItsRole(String label, String problem) {
        spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(8080).setTargetPort(80);
        spec.getEndpointBuilder().addPortsBuilder().setPublishedPort(81).setPublishMode(PortConfig.PublishMode.HOST);
        ServiceSettings.PORT_ROLES.set(spec, label);

        assertThat(problemWith("osmia.role.a", "tcp://:80")).contains(problem);
    }

    @ParameterizedTest
    @CsvSource({"http://:80, localhost:80", "https://:443, localhost:443", "http://db:80, db",
        "https://a.test:443/b, a.test", "https://a.test:80, a.test:80"})
    void aUrlMayHaveTlsAndAName(String url, String header) {
        assertThat(problemWith("osmia.ready", url)).isEmpty();
        assertThat(((Probe.Http) ProbeLabels.parse(url)).host()).isEqualTo(header);
    }

    @Test
    void aPrimaryIsExclusiveUnlessTheLabelNamesOtherRoles() {
        assertThat(problemWith("osmia.role.replica", "tcp://:80")).isEmpty();
        assertThat(ExclusiveRoles.of(spec.build())).isEmpty();
        assertThat(problemWith("osmia.role.master", "tcp://:80")).isEmpty();
        assertThat(ExclusiveRoles.of(spec.build())).containsExactly("master");
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.EXCLUSIVE_ROLES.key(), "");
        assertThat(ExclusiveRoles.of(spec.build())).isEmpty();

        ServiceSettings.EXCLUSIVE_ROLES.set(spec, "master,leader");
        assertThat(problemWith("osmia.role.master", "tcp://:80")).contains("add the label osmia.role.leader");
        assertThat(problemWith("osmia.role.leader", "tcp://:80")).contains("add the label osmia.ready");
        assertThat(problemWith("osmia.ready", "tcp://:80")).isEmpty();
        assertThat(ExclusiveRoles.of(spec.build())).containsExactly("master", "leader");
    }
}
