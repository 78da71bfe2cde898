package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs in containers that are not ready. */
@LongTest
@ExtendWith(NodeLogs.class)
@Tag("engine")
class TaskExecIT {
    /** It outlasts its stop signal until /done exists. */
    private static final String SCRIPT =
            "trap 'echo signalled' TERM; echo started; until [ -e /done ]; do sleep 0.2; done";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"docker", "podman"})
    void aProgramRunsFromTheStartOfAContainerToItsEnd(String engine) throws Exception {
        try (LoadedNode machine = new LoadedNode(dir)) {
            assumeTrue(machine.kinds().contains(engine));
            machine.node().flag("--executor", engine);
            machine.node().start();
            Operator operator = new Operator(machine.node());
            operator.runs("service create --name shop_db --label com.docker.stack.namespace=shop --stop-grace-period 5m"
                    + " --health-interval 1s --health-start-period 1h --health-cmd", "test -e /healthy",
                    machine.engine(engine).image(), "sh", "-c", SCRIPT);
            operator.awaits("service logs shop_db", "started");
            operator.awaits("service ps shop_db", "STARTING");
            String task = operator.runs("service ps -q shop_db").strip();

            assertThat(operator.runs("task exec shop_db.1 echo inside")).contains("inside");
            operator.runs("stack exec -T -p shop db touch /healthy");
            operator.awaits("task why shop_db.1", "Condition: ready");

            operator.runs("service update shop_db --constraint-add node.labels.none==set --replicas 0");
            operator.awaits("task logs " + task, "signalled");
            assertThat(operator.runs("task why " + task)).contains("Condition: stopping, stopped by");
            assertThat(operator.runs("task exec " + task + " echo inside")).contains("inside");
            assertThat(operator.runs("stack exec -T -p shop db echo inside")).contains("inside");
            operator.tries("task exec " + task + " touch /done"); // the program may end with the container

            operator.runs("service scale shop_db=1");
            operator.awaits("service ps shop_db", "PENDING");
            assertThat(operator.tries("task exec shop_db true").err()).contains("has the condition 'waiting'");
            assertThat(operator.tries("stack exec -T -p shop db true").err()).contains("has no running task");
        }
    }
}
