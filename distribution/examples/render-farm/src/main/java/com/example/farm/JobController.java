package com.example.farm;

import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;

/** The thread of one task. */
final class JobController implements TaskController {

    private final TaskHandle handle;
    private final Runnable forget;
    private final Thread thread;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Instant started = Instant.EPOCH;
    private volatile TaskExit exit;

    JobController(TaskHandle handle, Job job, int part, Runnable forget) {
        this.handle = handle;
        this.forget = forget;
        // A platform thread, because a job computes: virtual threads share their carriers with the node.
        this.thread = Thread.ofPlatform().daemon().name("job-" + part).unstarted(() -> {
            try {
                job.run(part);
                end(0, "");
            } catch (Throwable e) {
                end(1, e.toString());
            }
        });
    }

    private void end(int code, String message) {
        exit = new TaskExit(OptionalInt.of(code), message, Instant.now());
        ended.countDown();
    }

    TaskHandle handle() {
        return handle;
    }

    Recovery recovery() {
        if (exit != null) {
            return new Recovery.Exited(exit);
        }
        return isNew() ? new Recovery.Prepared() : new Recovery.Running();
    }

    private boolean isNew() {
        return thread.getState() == Thread.State.NEW && exit == null;
    }

    synchronized void interrupt() {
        if (isNew()) {
            end(1, "stopped before its start");
        }
        thread.interrupt();
    }

    @Override
    public void prepare() {}

    /** The agent may repeat any call, so this starts the thread at most once. */
    @Override
    public synchronized void start() {
        if (isNew()) {
            started = Instant.now();
            thread.start();
        }
    }

    @Override
    public TaskExit await() throws InterruptedException {
        ended.await();
        return exit;
    }

    @Override
    public void shutdown() throws InterruptedException {
        interrupt();
        ended.await();
    }

    @Override
    public void terminate() throws InterruptedException {
        shutdown();
    }

    @Override
    public void update(ExecutorTask task) {}

    @Override
    public void remove() throws InterruptedException {
        shutdown();
        forget.run();
    }

    @Override
    public Status status() {
        return new Status(handle.taskId(), OptionalLong.empty(), started);
    }

    @Override
    public void close() {}
}
