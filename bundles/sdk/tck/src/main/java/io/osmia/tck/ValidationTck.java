package io.osmia.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskResources;
import io.osmia.api.executor.TaskValidator;
import io.osmia.api.executor.Workload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** A {@link TaskValidator} refuses only what its executor would reject. */
interface ValidationTck extends Suite {
    @Test
    default void aSpecThatCanRunIsAcceptedWithoutSideEffects() throws Exception {
        TaskValidator validator = validator();
        List<String> before = bench().listed();
        Workload workload = bench().task(Program.runs()).workload();

        validator.validate(submitted(workload));
        validator.validate(submitted(workload.toBuilder().env(List.of("SLOT={{.Task.Slot}}")).build()));

        assertThat(bench().listed()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    default void aRefusedSpecHasAReasonAndIsRejectedAsATaskToo() throws Exception {
        TaskValidator validator = validator();
        assertThat(tck().invalidWorkloads()).as("invalidWorkloads()").isNotEmpty();
        for (Workload workload : tck().invalidWorkloads()) {
            assertThatThrownBy(() -> validator.validate(submitted(workload)), "validate %s", workload)
                    .isInstanceOf(IllegalArgumentException.class).message().isNotBlank();
            assertThatThrownBy(() -> bench().handle(bench().task(workload)), "handle %s", workload)
                    .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse());
        }
    }

    private TaskValidator validator() throws Exception {
        Assumptions.assumeTrue(bench().executor() instanceof TaskValidator, "the executor is no TaskValidator");
        return (TaskValidator) bench().executor();
    }

    private static ExecutorTask submitted(Workload workload) {
        return new ExecutorTask("", "", "", "tck", "", 0, Map.of(), Map.of(), workload, TaskResources.NONE, List.of(),
                Driver.NONE);
    }
}
