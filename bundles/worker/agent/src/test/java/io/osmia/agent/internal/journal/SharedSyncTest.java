package io.osmia.agent.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SharedSyncTest {

    private final AtomicInteger syncs = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();

    @Test
    void threadsThatAskDuringASyncShareTheNextOne() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        Semaphore disk = new Semaphore(0);
        SharedSync shared = new SharedSync(() -> {
            begun.countDown();
            disk.acquireUninterruptibly();
            syncs.incrementAndGet();
        });
        Thread first = ask(shared);
        begun.await();
        List<Thread> later = Stream.generate(() -> ask(shared)).limit(5).toList();
        Awaitility.await().until(() -> later.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));

        disk.release(10);
        first.join();
        for (Thread thread : later) {
            thread.join();
        }
        assertThat(syncs).hasValue(2);
        assertThat(failures).hasValue(0);
    }

    @Test
    void aFailedSyncIsRepeatedForTheNextCaller() throws Exception {
        SharedSync shared = new SharedSync(() -> {
            if (syncs.incrementAndGet() == 1) {
                throw new IOException("no space");
            }
        });
        assertThatIOException().isThrownBy(shared::await);
        shared.await();
        assertThat(syncs).hasValue(2);
    }

    private Thread ask(SharedSync shared) {
        return Thread.ofPlatform().start(() -> {
            try {
                shared.await();
            } catch (IOException e) {
                failures.incrementAndGet();
            }
        });
    }
}
