package io.osmia.settings.convergence;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneShotsTest {

    @ParameterizedTest
    @CsvSource({"true, COMPLETE, COMPLETED, CONVERGED", "true, COMPLETE, UPDATING, UPDATING",
        "true, FAILED, COMPLETED, ENDED",
        "false, COMPLETE, COMPLETED, ENDED"})
    void onlyASuccessInComposeModeCountsAsDone(boolean compose, TaskState end, UpdateStatus.UpdateState update,
            ServiceConvergence.State expected) {
        Service.Builder service = Service.newBuilder();
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(1);
        service.getUpdateStatusBuilder().setState(update);
        Task.Builder task = Task.newBuilder().setId("t").setSlot(1).setDesiredState(TaskState.SHUTDOWN);
        task.getStatusBuilder().setState(end);
        task.getSpecBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
        if (compose) {
            task.getServiceAnnotationsBuilder().putLabels(ServiceSettings.COMPOSE.key(), "true");
        }

        assertThat(ConvergenceRules.evaluate(service.build(), List.of(task.build()), _ -> true, List.of(), _ -> true)
                .getState())
                .isEqualTo(expected);
    }
}
