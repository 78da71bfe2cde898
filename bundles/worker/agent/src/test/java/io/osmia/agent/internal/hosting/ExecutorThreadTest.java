package io.osmia.agent.internal.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.executor.ExecutorException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ExecutorThreadTest {

    private final AtomicInteger over = new AtomicInteger();

    private ExecutorCall<String> call() {
        return new ExecutorCall<>("start of task t", () -> "done", over::incrementAndGet);
    }

    private static Thread unstartable(Runnable run) {
        return new Thread(run) {
            @Override
            public void start() {
                throw noThread();
            }
        };
    }

    private static OutOfMemoryError noThread() {
        return new OutOfMemoryError("unable to create native thread");
    }

    private void assertFailed(ExecutorCall<String> call) {
        assertThat(call.returned()).isTrue();
        assertThat(over).hasValue(1);
        assertThatThrownBy(() -> call.outcome())
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue())
                .hasMessageContaining("cannot start a thread")
                .hasMessageContaining("TasksMax");
    }

    @Test
    void aCallWithoutAThreadHasFailedAndTheNextOneIsTried() throws Exception {
        AtomicInteger made = new AtomicInteger();
        ExecutorThread executorThread = new ExecutorThread(run -> {
            if (made.incrementAndGet() == 1) {
                throw noThread();
            }
            return new Thread(run);
        });
        ExecutorCall<String> first = call();
        executorThread.run(first);
        assertFailed(first);
        ExecutorCall<String> second = call();
        executorThread.run(second);
        assertThat(second.await(TimeUnit.SECONDS.toNanos(10))).isTrue();
        assertThat(second.result()).isEqualTo("done");
        executorThread.close();
    }

    @Test
    void aThreadThatHasEndedDoesNotKeepItsCall() throws Exception {
        ExecutorCall<String> call = call();
        Thread thread = ExecutorThread.thread("executor-recover", call);
        WeakReference<ExecutorCall<String>> held = new WeakReference<>(call);
        call = null;
        thread.start();
        thread.join();
        assertThat(over).hasValue(1);
        Awaitility.await().until(() -> {
            System.gc();
            return held.get() == null;
        });
        Reference.reachabilityFence(thread);
    }

    @Test
    void aCallOnAThreadOfItsOwnThatCannotBeStartedHasFailed() {
        ExecutorCall<String> call = call();
        ExecutorThread.start(unstartable(call), call);
        assertFailed(call);
    }
}
