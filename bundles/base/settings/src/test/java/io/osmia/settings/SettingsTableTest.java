package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTableTest {

    @Test
    void everyDeclarationIsInTheTableWithAValidExampleAndDefault() {
        assertThat(Stream.of(ServiceSettings.class.getFields()).filter(field -> field.getType() == Setting.class))
                .hasSameSizeAs(TABLE.settings());
        assertThat(TABLE.settings()).map(Setting::key).doesNotHaveDuplicates()
                .allMatch(key -> key.startsWith("osmia."));
        for (Setting<?> setting : TABLE.settings()) {
            assertThat(setting.parse(Map.of(setting.key(), setting.example()))).isNotNull();
            if (setting.defaultText() != null) {
                assertThat(setting.parse(Map.of())).isNotNull();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            osmia.update.canry  | did you mean 'osmia.update.canary'?
            osmia.update-canary | did you mean 'osmia.update.canary'?
            osmai.schedule      | did you mean 'osmia.schedule'?
            OSMIA.MIN_RUNNING   | did you mean 'osmia.min-running'?
            osmia.team          | it has no effect
            osmia.id            | it has no effect
            osmia.strategy      | ""
            ofelia.schedule     | ""
            schedule            | ""
            """)
    void anUnknownLabelIsNamedAndAccepted(String key, String advice) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().putLabels(key, "1");

        assertThat(TABLE.problem(spec.build())).isEmpty();
        assertThat(TABLE.unknown(spec.build())).isEqualTo(
                advice.isEmpty() ? List.of() : List.of(new UnknownLabel(key, false, advice.endsWith("?"), advice)));
    }

    @Test
    void aLabelInTheWrongPlaceIsRefusedUnlessItIsStoredSo() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().putLabels("osmia.port-addresses", "127.0.0.1");
        assertThat(TABLE.problem(spec.build()).orElseThrow()).contains("deploy.labels");
        assertThat(TABLE.newProblem(spec.build(), List.of(spec.build()))).isEmpty();
        assertThat(TABLE.unknown(spec.build()).getFirst().nearMiss()).isTrue();

        spec.clear();
        spec.getAnnotationsBuilder().putLabels("osmia.privileged", "true");
        assertThat(TABLE.problem(spec.build()).orElseThrow()).contains("--container-label");
    }

    @Test
    void theWarningsOfAnySpecFitIntoTrailers() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        for (int i = 0; i < 100; i++) {
            String key = "osmia." + i + "x".repeat(10_000);
            spec.getAnnotationsBuilder().putLabels(key, "");
            spec.getTaskBuilder().getContainerBuilder().putLabels(key, "");
        }

        assertThat(TABLE.unknown(spec.build()).stream().mapToInt(label -> label.text().length()).sum()).isBetween(1,
                5_000);
    }
}
