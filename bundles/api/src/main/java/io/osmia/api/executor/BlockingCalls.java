package io.osmia.api.executor;

import java.util.HashSet;
import java.util.Set;

/** The calls in progress that may wait inside a subclass of {@link SimpleExecutor}. They end when the executor is detached. */
final class BlockingCalls {

    // All guarded by this.
    private final Set<Thread> callers = new HashSet<>();
    private final Set<WorkloadFiles.Id> busy = new HashSet<>();
    private boolean closed;

    interface Call {
        void run() throws ExecutorException, InterruptedException;
    }

    void run(Call call) throws ExecutorException, InterruptedException {
        enter();
        try {
            call.run();
        } finally {
            leave();
        }
    }

    /** Runs the call when no other call of this method runs for the workload. */
    void runAlone(WorkloadFiles.Id id, Call call) throws ExecutorException, InterruptedException {
        run(() -> {
            acquire(id);
            try {
                call.run();
            } finally {
                release(id);
            }
        });
    }

    private synchronized void enter() throws ExecutorException {
        if (closed) {
            throw WorkloadFiles.detached();
        }
        callers.add(Thread.currentThread());
    }

    /** After {@link #close} it replaces the outcome of the call, whatever the subclass has made of the interruption. */
    private synchronized void leave() throws ExecutorException {
        callers.remove(Thread.currentThread());
        if (closed) {
            Thread.interrupted();
            throw WorkloadFiles.detached();
        }
    }

    private synchronized void acquire(WorkloadFiles.Id id) throws InterruptedException {
        while (!busy.add(id)) {
            wait();
        }
    }

    private synchronized void release(WorkloadFiles.Id id) {
        busy.remove(id);
        notifyAll();
    }

    synchronized void close() {
        closed = true;
        callers.forEach(Thread::interrupt);
    }
}
