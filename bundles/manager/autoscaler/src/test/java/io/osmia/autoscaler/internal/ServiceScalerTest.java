package io.osmia.autoscaler.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.scaling.Reading;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Cases that the simulation, with its one metric, does not have. */
class ServiceScalerTest {

    private static final String BOTH = "max=20,cpu=70%,metric=queue,target=10,down=0s";

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);

    @AfterEach
    void close() {
        store.close();
    }

    private static ServiceScaler scaler(String settings, long replicas) {
        Service.Builder service = Service.newBuilder().setId("web");
        service.getSpecBuilder().getAnnotationsBuilder().putLabels(ServiceSettings.AUTOSCALE.key(), settings);
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        return new ServiceScaler(service.build(), Autoscale.of(service.getSpec()).orElseThrow(), Instant.EPOCH);
    }

    private Optional<Long> period(ServiceScaler scaler, Reading... readings) {
        Probe probe = scaler.probe(store.view(), scaler.due().orElseThrow());
        return scaler.measured(probe, IntStream.range(0, readings.length)
                .mapToObj(i -> new Measurement(probe.settings().targets().get(i), "", readings[i]))
                .toList()).map(Rescale::replicas);
    }

    @Test
    void theMetricThatNeedsMostDecides() {
        assertThat(period(scaler(BOTH, 2), Reading.of(210), Reading.of(45))).contains(5L);
    }

    @Test
    void oneMissingMetricPreventsShrinkingButNotGrowth() {
        assertThat(period(scaler(BOTH, 4), Reading.of(0), Reading.missing("no server"))).isEmpty();
        assertThat(period(scaler(BOTH, 4), Reading.of(700), Reading.missing("no server"))).contains(10L);
    }

    @Test
    void aServiceScalesToNoReplicasAndBack() {
        String settings = "min=0,max=5,metric=queue,target=10,down=0s";
        assertThat(period(scaler(settings, 1), Reading.of(0))).contains(0L);
        assertThat(period(scaler(settings, 0), Reading.of(0))).isEmpty();
        assertThat(period(scaler(settings, 0), Reading.of(1))).contains(1L);
    }

    @Test
    void growthWaitsAndTakesTheLowestNeedOfTheWait() {
        ServiceScaler scaler = scaler("max=20,metric=queue,target=10,up=30s", 1);
        assertThat(period(scaler, Reading.of(90))).isEmpty();
        assertThat(scaler.state()).isEqualTo("queue 90 of 10; 9 replicas in 30s if the load stays");
        assertThat(period(scaler, Reading.of(30))).isEmpty();
        assertThat(period(scaler, Reading.of(70))).contains(3L);
    }
}
