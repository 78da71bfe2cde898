package io.osmia.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerTemplatesTest {

    private static final TaskData DATA = new TaskData(
            new TaskData.Service("s1", "web", Map.of("tier", "front")),
            new TaskData.Node("n1", "host-1", "x86_64", "linux"),
            new TaskData.Task("t1", "web.2.t1", "2"));

    /** Covers all template fields of rule 9.6.2. */
    @ParameterizedTest
    @CsvSource({
        "{{.Service.ID}},s1",
        "{{.Service.Name}},web",
        "{{.Service.Labels.tier}},front",
        "{{index .Service.Labels `tier`}},front",
        "{{.Node.ID}},n1",
        "{{.Node.Hostname}},host-1",
        "{{.Node.Platform.Architecture}},x86_64",
        "{{.Node.Platform.OS}},linux",
        "{{.Task.ID}},t1",
        "{{.Task.Name}},web.2.t1",
        "{{.Task.Slot}},2"
    })
    void theFieldsOfATask(String template, String value) throws Exception {
        assertThat(expand(ContainerSpec.newBuilder().setHostname(template))).isEqualTo(
                ContainerSpec.newBuilder().setHostname(value).build());
    }

    private static ContainerSpec expand(ContainerSpec.Builder container) throws TemplateException {
        assertThat(ContainerTemplates.check(container.build(), DATA))
                .isEqualTo(ContainerTemplates.expand(container.build(), DATA));
        return ContainerTemplates.expand(container.build(), DATA);
    }

    private static ContainerSpec.Builder container(String text) {
        ContainerSpec.Builder container = ContainerSpec.newBuilder().addEnv("A=b=" + text).setHostname(text);
        Mount.Builder mount = container.addMountsBuilder().setSource("/" + text).setTarget("/t" + text);
        mount.getVolumeOptionsBuilder().putLabels("l", text).getDriverConfigBuilder().putOptions("o", text);
        return container;
    }

    @Test
    void everyFieldThatMayHoldATemplateIsExpanded() throws Exception {
        assertThat(expand(container("{{.Task.Slot}}"))).isEqualTo(container("2").build());
    }

    @Test
    void bracesElsewhereAreText() throws Exception {
        ContainerSpec.Builder container = ContainerSpec.newBuilder()
                .addArgs("{{.X}}")
                .addCommand("{{")
                .addEnv("{{NO_VALUE}}")
                .addEnv("{{A}}=b")
                .putLabels("l", "{{.X}}");
        assertThat(expand(container)).isEqualTo(container.build());
    }

    @Test
    void anErrorNamesTheField() {
        String cause = ": template, line 1, column 3: there is no such field: X";
        ContainerSpec.Builder container = container("{{.X}}");
        assertThatThrownBy(() -> expand(container))
                .hasMessage("expanding env failed: expanding env \"A\": template, line 1, column 5: there is no such"
                        + " field: X");
        container.clearEnv();
        assertThatThrownBy(() -> expand(container)).hasMessageStartingWith(
                "expanding mounts failed: expanding mount source \"/{{.X}}\": ");
        container.getMountsBuilder(0).setSource("/");
        assertThatThrownBy(() -> expand(container)).hasMessageStartingWith(
                "expanding mounts failed: expanding mount target \"/t{{.X}}\": ");
        container.getMountsBuilder(0).setTarget("/");
        assertThatThrownBy(() -> expand(container))
                .hasMessage("expanding mounts failed: expanding volume labels: expanding map entry \"l\"" + cause);
        container.getMountsBuilder(0).getVolumeOptionsBuilder().clearLabels();
        assertThatThrownBy(() -> expand(container)).hasMessage(
                "expanding mounts failed: expanding volume driver config: expanding map entry \"o\"" + cause);
        container.clearMounts();
        assertThatThrownBy(() -> expand(container)).hasMessage("expanding hostname failed" + cause);
    }

    private static ContainerSpec.Builder variables(int count, String template) {
        ContainerSpec.Builder container = ContainerSpec.newBuilder();
        for (int i = 0; i < count; i++) {
            container.addEnv("V" + i + "=" + template);
        }
        return container;
    }

    @Test
    void theFieldsOfASpecShareTheLimitForLength() throws Exception {
        String template = "{{printf \"%999s\" \"\"}}";
        assertThat(expand(variables(16, template)).getEnv(15)).hasSize(1_003);
        assertThatThrownBy(() -> expand(variables(17, template))).hasMessageContaining("add more than 16384");
        assertThatThrownBy(() -> ContainerTemplates.expand(variables(17, template).build(), DATA))
                .hasMessageContaining("add more than 16384");
    }

    @Test
    void theFieldsOfASpecShareTheLimitForWork() throws Exception {
        String template = "{{range 300000}}{{end}}";
        assertThat(expand(variables(1, template)).getEnv(0)).isEqualTo("V0=");
        assertThatThrownBy(() -> expand(variables(2, template))).hasMessageContaining("too many steps to evaluate");
    }

    @Test
    void aLongLabelOfTheServiceCanBeCopiedOnce() throws Exception {
        TaskData data = new TaskData(
                new TaskData.Service("s1", "web", Map.of("long", "x".repeat(50_000))), DATA.node(), DATA.task());
        String template = "{{.Service.Labels.long}}";
        assertThat(ContainerTemplates.expand(variables(1, template).build(), data).getEnv(0)).hasSize(50_003);
        assertThatThrownBy(() -> ContainerTemplates.expand(variables(2, template).build(), data))
                .isInstanceOf(TemplateException.class);
    }
}
