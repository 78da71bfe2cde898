package io.osmia.itests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.ExampleProject;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class ControllerExampleIT {

    @Test
    void itKeepsAServiceForEachObjectAlsoAfterTheLeaderHasStopped(@TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        Distribution.Result result = ExampleProject.build("controller", dir)
                .run("com.example.controller.Main", dir.resolve("s").toString());

        assertThat(result.code()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("skips broken: the payload is no Struct").containsSubsequence(
                "the service french has converged: replicas=1",
                "stopping the node one",
                "the service english has converged: replicas=2",
                "removing a service whose object still exists",
                "the service english has converged: replicas=2",
                "services at the end: [english]");
        assertThat(result.out().substring(result.out().indexOf("changing an object"))).doesNotContain("  one ");
    }
}
