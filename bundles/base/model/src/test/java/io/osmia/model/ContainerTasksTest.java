package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerTasksTest {

    private static final Task TASK = ContainerTasks.with(Task.getDefaultInstance(),
            record -> record.setImage("db").setBody("{\"Env\":[\"PASSWORD=x\"]}"));

    @Test
    void neitherAViewerNorTheLabelOfTheContainerGetsItsEnvironment() {
        Task shown = Task.newBuilder().setSpec(TaskCredentials.removed(TASK.getSpec())).build();
        Task restored = ContainerTasks.fromBackup(ContainerTasks.backup(TASK)).orElseThrow();

        assertThat(List.of(shown, restored)).map(ContainerTasks::record)
                .containsOnly(ContainerRecord.newBuilder().setImage("db").build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no base64", "/////w=="})
    void aDamagedLabelRestoresNothing(String label) {
        assertThat(ContainerTasks.fromBackup(label)).isEmpty();
    }
}
