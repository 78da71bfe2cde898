package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.OneOffJobs;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeLabelsInFilesTest {

    private static final String PROBES =
            "osmia.ready: 'tcp://:80', osmia.role.primary: 'exec:test -e /a', osmia.probe-period: 5s";

    private final StackFolder folder;

    ProbeLabelsInFilesTest(@TempDir Path dir) {
        folder = new StackFolder(dir);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothPlacesGiveTheSameSpec(boolean compose) {
        folder.compose = compose;
        ServiceSpec spec = folder.spec("deploy: {labels: {" + PROBES + "}}");

        assertThat(spec).isEqualTo(folder.spec("labels: {" + PROBES + "}"));
        assertThat(ServiceSettings.TABLE.problem(spec)).isEmpty();
        assertThat(folder.warnings).isEmpty();
    }

    @Test
    void twoValuesAreRefused() {
        assertThat(folder.problems(
                StackFolder.service("labels: {osmia.ready: 'tcp://:81'}\ndeploy: {labels: {" + PROBES + "}}")))
                .contains("osmia.ready has different values");
    }

    @Test
    void aJobOfStackRunHasNoProbes() {
        ServiceSpec spec =
                folder.spec("ports: ['80:80']\ndeploy: {labels: {osmia.port-roles: 80=primary, " + PROBES + "}}");

        assertThat(ServiceSettings.TABLE.problem(OneOffJobs.of(spec, "job").build())).isEmpty();
    }
}
