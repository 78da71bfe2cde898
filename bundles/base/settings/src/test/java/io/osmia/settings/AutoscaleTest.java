package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscaleTest {

    private static ServiceSpec.Builder spec(String settings) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.AUTOSCALE.key(), settings);
        spec.getReplicatedBuilder().setReplicas(1);
        return spec;
    }

    @Test
    void settingsHaveDefaults() {
        assertThat(Autoscale.of(spec("max=20, cpu = 70 %").build())).contains(new Autoscale(
                1, 20, List.of(new Autoscale.Target("cpu", 70)), 0.1, Duration.ZERO, Duration.ofMinutes(5),
                Duration.ofSeconds(15)));
    }

    @Test
    void everySettingIsRead() {
        ServiceSpec.Builder spec =
                spec("min=0,max=9,memory=80%,metric=queue,target=0.5,tolerance=25%,up=30s,down=1h,period=1m");
        spec.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setMemoryBytes(1 << 30);

        assertThat(Autoscale.of(spec.build())).contains(new Autoscale(
                0, 9, List.of(new Autoscale.Target("memory", 80), new Autoscale.Target("queue", 0.5)), 0.25,
                Duration.ofSeconds(30), Duration.ofHours(1), Duration.ofMinutes(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {
        "min=5,max=2,cpu=70% ~ min 5 is above max 2",
        "cpu=70% ~ max is missing",
        "max=2 ~ one of cpu, memory and metric is needed",
        "max=-1,cpu=70% ~ max takes a whole number",
        "max=99999999999999999999,cpu=70% ~ max takes a whole number",
        "max=2,cpu=0.7 ~ cpu takes a percentage",
        "max=2,cpu=NaN% ~ cpu takes a number",
        "max=2,cpu=0% ~ a target must be above 0",
        "max=2,max=3,cpu=70% ~ max is given twice",
        "max=2,cpus=70% ~ 'cpus=70%' is not KEY=VALUE with one of the keys min, max",
        "^^ ~ '' is not KEY=VALUE",
        "max=2,metric=queue ~ metric and target must be set together",
        "max=2,memory=80% ~ it has neither",
        "min=0,max=2,cpu=70% ~ min=0 needs metric=NAME",
        "max=2,cpu=70%,down=5 ~ down takes a time",
        "max=2,cpu=70%,up=-5s ~ up takes a time",
        "max=2,cpu=70%,period=0s ~ period must be at least 2s",
        "max=2,cpu=70%,tolerance=100% ~ tolerance must be below 100%"})
    void badSettingsAreNamedWithAnExample(String settings, String problem) {
        assertThat(ServiceSettings.TABLE.problem(spec(settings).build()).orElseThrow()).contains(problem)
                .endsWith("example: min=2,max=20,cpu=70%");
        assertThat(Autoscale.of(spec(settings).build())).isEmpty();
    }

    @Test
    void aQueryNeedsASourceThatReadsIt() {
        ServiceSpec.Builder spec = spec("max=2,cpu=70%");
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.AUTOSCALE_QUERY.key(), "up");
        assertThat(ServiceSettings.TABLE.problem(spec.build()).orElseThrow())
                .contains("osmia.autoscale.query needs metric=NAME");

        spec.getAnnotationsBuilder().removeLabels(ServiceSettings.AUTOSCALE.key());
        assertThat(ServiceSettings.TABLE.problem(spec.build()).orElseThrow())
                .startsWith("label osmia.autoscale.query needs the label osmia.autoscale");
    }
}
