package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.TaskState;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Rule 6.9.12: the login for a registry")
class RegistryLoginTest extends WithWorker {

    @Test
    void leavesTheDiskWhenTheTaskIsPrepared() throws Exception {
        ContainerSpec.Builder container = ContainerSpec.newBuilder().setImage("osmia/host").addCommand("sleep");
        container.getPullOptionsBuilder().setRegistryAuth("aHVudGVyMg==");

        worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, container.build())));
        reports.await("t", TaskState.RUNNING);

        assertThat(journal.load()).singleElement().satisfies(entry -> {
            assertThat(entry.task().toString()).contains("sleep").doesNotContain("aHVudGVyMg");
            assertThat(entry.handle()).isNotNull();
        });
    }
}
