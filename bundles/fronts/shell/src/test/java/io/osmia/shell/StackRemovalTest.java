package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code stack rm --wait}, while a task of a service that was removed before has not stopped. */
class StackRemovalTest {

    private static final int POLLS_PER_SECOND = 10;

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.services.add(service("shop_web"));
        cli.control.nodes.add(Samples.node("node1id", "node-1", NodeStatus.State.READY));
        Task.Builder stopping = Samples.task("t1", service("shop_db"), 1, TaskState.RUNNING).toBuilder()
                .setDesiredState(TaskState.REMOVE);
        stopping.getSpecBuilder().getContainerBuilder().getStopGracePeriodBuilder().setSeconds(600);
        cli.control.tasks.add(stopping.build());
    }

    private static Service service(String name) {
        Service.Builder service = Samples.service(name + "id", name, 1).toBuilder();
        service.getSpecBuilder().getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, "shop");
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().putLabels(Ownership.STACK_LABEL, "shop");
        return service.build();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private void stopTaskAfter(int seconds) {
        AtomicInteger polls = new AtomicInteger();
        cli.meanwhile = () -> {
            if (polls.incrementAndGet() == seconds * POLLS_PER_SECOND) {
                cli.control.tasks.clear();
            }
        };
    }

    @Test
    void aUsualStopPrintsNoReason() {
        stopTaskAfter(10);

        Cli.Result result = cli.run("stack", "rm", "--wait", "shop");

        assertThat(result.code()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(cli.control.tasks).isEmpty();
    }

    @Test
    void aLongGracePeriodIsNamedOnce() {
        stopTaskAfter(20);

        Cli.Result result = cli.run("stack", "rm", "--wait", "shop");

        assertThat(result.code()).isZero();
        assertThat(result.err())
                .isEqualTo("shop_db.1 waits for its container or process to exit; its stop_grace_period is 10m\n");
    }

    @Test
    void aTimeoutNamesTheNodeThatIsDown() {
        cli.control.nodes.set(0, Samples.node("node1id", "node-1", NodeStatus.State.DOWN));

        Cli.Result result = cli.run("stack", "rm", "--wait", "--timeout", "1s", "shop");

        assertThat(result.code()).isNotZero();
        assertThat(result.err()).contains("have not stopped yet: shop_db.1 waits for its node node-1, which is DOWN");
    }
}
