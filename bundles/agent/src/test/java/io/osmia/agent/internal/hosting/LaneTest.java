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

class LaneTest {

    private final AtomicInteger over = new AtomicInteger();

    private Call<String> call() {
        return new Call<>("start of task t", () -> "done", over::incrementAndGet);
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

    private void assertFailed(Call<String> call) {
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
        Lane lane = new Lane(run -> {
            if (made.incrementAndGet() == 1) {
                throw noThread();
            }
            return new Thread(run);
        });
        Call<String> first = call();
        lane.run(first);
        assertFailed(first);
        Call<String> second = call();
        lane.run(second);
        assertThat(second.await(TimeUnit.SECONDS.toNanos(10))).isTrue();
        assertThat(second.result()).isEqualTo("done");
        lane.close();
    }

    @Test
    void aThreadThatHasEndedDoesNotKeepItsCall() throws Exception {
        Call<String> call = call();
        Thread thread = Lane.thread("executor-recover", call);
        WeakReference<Call<String>> held = new WeakReference<>(call);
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
        Call<String> call = call();
        Lane.start(unstartable(call), call);
        assertFailed(call);
    }
}
