package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.Rejections;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 3.9 for a task that its node has never seen. */
class RejectedTaskIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void theNodeConfirmsTheEndOfATaskThatWasRejectedBeforeItArrived() throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.found("manager");
            Operator operator = new Operator(manager);
            operator.runs("cluster update --heartbeat-period 1m");
            Node worker = cluster.joinWorker("worker");
            operator.runs("node update --label-add zone=1 worker");

            worker.freeze();
            operator.runs("service create --name web --constraint node.labels.zone==1 osmia/host sleep 1000");
            awaitTask(manager, task -> task.getStatus().getState() == TaskState.ASSIGNED);
            operator.runs("node update --label-add zone=2 worker");
            awaitTask(manager, Rejections::mayStillRun);

            worker.kill();
            worker.launch();

            awaitTask(manager, task -> Rejections.byManager(task) && Rejections.isOver(task));
        }
    }

    private static void awaitTask(Node manager, Predicate<Task> wanted) {
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(manager.tasks()).anyMatch(wanted));
    }
}
