package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Recovery;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.TaskState;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Rule 6.14.13: unobserved tasks")
class UnobservedTasksTest extends WithWorker {

    private final FakeExecutor next = new FakeExecutor(machine, "2");

    @Test
    void aTaskWithoutAnExecutor() throws Exception {
        loseExecutor();
        awaitUnobserved("no executor for it is installed");
        executors.add(next);
        awaitObserved();
    }

    @Test
    void aTaskWithoutAController() throws Exception {
        loseExecutor();
        next.broken = true;
        executors.add(next);
        awaitUnobserved("NoClassDefFoundError");
        next.broken = false;
        awaitObserved();
    }

    @Test
    void aTaskWhoseStateNobodyKnows() throws Exception {
        loseExecutor();
        next.recovery = new Recovery.Unknown("wrong socket");
        executors.add(next);
        awaitUnobserved("wrong socket");
        next.recovery = null;
        awaitObserved();
    }

    @Test
    void aTaskWhoseEndCannotBeAwaited() throws Exception {
        loseExecutor();
        executors.add(next.fail("await", ExecutorException.temporary("once"), ExecutorException.temporary("twice")));
        awaitUnobserved("twice");
        awaitObserved();
    }

    private void loseExecutor() throws InterruptedException {
        run("t");
        executors.remove(executor);
    }

    private void awaitUnobserved(String cause) throws InterruptedException {
        reports.awaitAll("t", all -> all.stream().anyMatch(one -> Unobserved.is(one) && one.getErr().contains(cause)));
    }

    private void awaitObserved() throws InterruptedException {
        reports.awaitAll("t", all -> !Unobserved.is(all.getLast()));
        assertThat(reports.states("t")).endsWith(TaskState.RUNNING);
        assertThat(machine.verbs()).containsOnlyOnce("start t");
    }
}
