package io.osmia.plans.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.NonNullable;
import io.osmia.wire.osmia.FieldChange;
import io.osmia.wire.swarmkit.ServiceSpec;
import org.junit.jupiter.api.Test;

class SpecDifferenceTest {

    @Test
    void aDelayOfZeroIsAChangeOnlyWhereItsAbsenceMeansADefault() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getUpdateBuilder().setParallelism(1);
        spec.getTaskBuilder().getRestartBuilder();
        ServiceSpec stored = spec.build();
        spec.getTaskBuilder().getRestartBuilder().getDelayBuilder();

        assertThat(SpecDifference.between(stored, NonNullable.fill(spec.build()), true)).map(FieldChange::getPath)
                .containsExactly("task.restart.delay");
    }
}
