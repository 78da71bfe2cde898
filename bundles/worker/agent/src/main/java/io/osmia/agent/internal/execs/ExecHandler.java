package io.osmia.agent.internal.execs;

import com.google.protobuf.ByteString;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.OneOffTask;
import io.osmia.agent.internal.task.Worker;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskExec.ExecRequest;
import io.osmia.api.executor.TaskExec.Session;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.Registration;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.TaskExecsGrpc.TaskExecsStub;
import io.osmia.wire.osmia.TerminalSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the program of one {@code task exec}, and relays its input, output and exit code over a call to the leader. */
final class ExecHandler implements ClientResponseObserver<ExecOutput, ExecInput> {

    private static final Logger LOG = LoggerFactory.getLogger(ExecHandler.class);
    private static final ExecInput GONE = ExecInput.newBuilder().build();
    private static final int PIECE = 32 << 10;
    private static final long LOOK_AGAIN_MILLIS = 1_000;

    /** Time limit for starting the program; an engine may have to load something first. */
    private static final Duration BEGIN = Duration.ofSeconds(30);

    private final Worker worker;
    private final ExecutorRegistry executors;
    private final Semaphore ready = new Semaphore(0);
    /** The client's messages. Holds at most two, since the next message is only requested when one is taken. */
    private final BlockingQueue<ExecInput> input = new LinkedBlockingQueue<>();
    private @Nullable ClientCallStreamObserver<ExecOutput> call; // set before the call begins
    private volatile boolean over;
    private volatile @Nullable Session session;

    private ExecHandler(Worker worker, ExecutorRegistry executors) {
        this.worker = worker;
        this.executors = executors;
    }

    /** Opens the call for an exec that waits at the leader, and runs it on a new thread. */
    static void answer(String callId, TaskExecsStub leader, Worker worker, ExecutorRegistry executors) {
        ExecHandler program = new ExecHandler(worker, executors);
        leader.answer(program);
        program.call().onNext(ExecOutput.newBuilder().setCallId(callId).build());
        Thread.ofVirtual().name("program").start(program::run);
    }

    private ClientCallStreamObserver<ExecOutput> call() {
        return Objects.requireNonNull(call);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ExecOutput> requests) {
        call = requests;
        requests.disableAutoRequestWithInitial(1);
        requests.setOnReadyHandler(ready::release);
    }

    @Override
    public void onNext(ExecInput message) {
        input.add(message);
    }

    /** The client or the leader is gone: ends the program. */
    @Override
    public void onError(Throwable cause) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        over = true;
        ready.release(2);
        input.add(GONE);
        Session running = session;
        if (running != null) {
            running.close();
        }
    }

    private void run() {
        try {
            ExecInput first = input.take();
            if (first.hasStart()) {
                call().request(1);
                run(first.getStart());
            }
        } catch (ExecutorException e) {
            send(ExecOutput.newBuilder().setRefusal(String.valueOf(e.getMessage())).build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("task exec failed", e);
            send(ExecOutput.newBuilder().setRefusal("it failed: " + e).build());
        } finally {
            finish();
        }
    }

    /** Completes the call. Later output, from children that the program left running, is dropped. */
    private synchronized void finish() {
        if (!over) {
            over = true;
            call().onCompleted();
        }
    }

    private void run(ExecStart start) throws ExecutorException, InterruptedException {
        String taskId = start.getTaskId();
        TaskHandle handle = worker.handle(taskId)
                .orElseThrow(() -> ExecutorException.permanent("task " + taskId + " does not run here"));
        ExecutorRegistry.Offer offer = executors.awaitOffer(handle, Duration.ZERO)
                .orElseThrow(() -> ExecutorException.temporary(
                        "executor " + handle.executorKind() + " is not installed at the moment"));
        try (Registration _ = executors.sessions().add(offer.installed(), this::onCompleted);
                Session running = begin(start, handle, offer)) {
            session = running;
            if (over) {
                return;
            }
            Thread.ofVirtual().name("program-input").start(() -> feed(running));
            Pump out = new Pump(running.stdout(), ExecOutput.Builder::setStdout, start.getHalfClose());
            Pump err = new Pump(running.stderr(), ExecOutput.Builder::setStderr, false);
            int code = running.await();
            out.end();
            err.end();
            send(ExecOutput.newBuilder().setExitCode(code).build());
        }
    }

    private Session begin(ExecStart start, TaskHandle handle, ExecutorRegistry.Offer offer)
            throws ExecutorException, InterruptedException {
        if (start.getPort() != 0) {
            return PortSession.open(worker.port(start.getTaskId(), start.getPort())
                    .orElseThrow(
                            () -> ExecutorException.permanent("task " + start.getTaskId() + " does not run here")),
                    start.getHalfClose());
        }
        if (start.getCommandCount() == 0 && worker.oneOff(start.getTaskId()).orElse(null) instanceof OneOffTask task) {
            return AttachedProgram.start(task, offer.executor(), start.getSize());
        }
        if (!(offer.executor() instanceof TaskExec exec)) {
            throw ExecutorException.permanent(
                    "executor " + handle.executorKind() + " does not support exec");
        }
        ExecRequest request = new ExecRequest(
                start.getCommandList(), start.getEnvList(), start.getDir(), start.getUser(), start.getTty(),
                start.getStdin(), start.getSize().getColumns(), start.getSize().getRows());
        return Objects.requireNonNull(offer.installed().ask("exec", BEGIN, () -> exec.exec(handle, request)));
    }

    /** Passes the client's input and terminal sizes to the program. */
    private void feed(Session running) {
        try (OutputStream stdin = running.stdin()) {
            boolean reads = true;
            for (ExecInput next = input.take(); !next.getEnd() && !over; next = input.take()) {
                reads = reads && feed(running, stdin, next);
                // The next message is requested even if the program no longer reads, so the client is not blocked.
                call().request(1);
            }
            if (over) {
                running.close(); // before the input is closed, which would look as if it were complete
            }
        } catch (IOException e) {
            LOG.debug("task exec: the input has ended: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean feed(Session running, OutputStream stdin, ExecInput piece) {
        if (piece.hasSize()) {
            resize(running, piece.getSize());
        }
        try {
            piece.getStdin().writeTo(stdin);
            stdin.flush();
            return true;
        } catch (IOException e) {
            LOG.debug("task exec: the program takes no more input: {}", e.toString());
            return false;
        }
    }

    /** Resizes the terminal. A failure is only logged, since the program is still usable. */
    private static void resize(Session running, TerminalSize size) {
        try {
            running.resize(size.getColumns(), size.getRows());
        } catch (ExecutorException e) {
            LOG.debug("task exec: the terminal was not resized: {}", e.toString());
        }
    }

    /** Sends a message when the leader is ready for it. Returns false if the call has ended. */
    private boolean send(ExecOutput message) {
        try {
            while (!over && !call().isReady()) {
                ready.tryAcquire(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        synchronized (this) { // standard output and standard error have a thread each
            if (!over) {
                call().onNext(message);
            }
            return !over;
        }
    }

    /** Copies one output stream of the program to the leader. */
    private final class Pump {

        private final Thread thread;
        private final AtomicLong moved = new AtomicLong();
        private volatile boolean sending;

        /** @param marksEnd whether an empty message follows the last byte */
        Pump(InputStream from, BiConsumer<ExecOutput.Builder, ByteString> put, boolean marksEnd) {
            thread = Thread.ofVirtual().name("program-output").start(() -> carry(from, put, marksEnd));
        }

        private void carry(InputStream from, BiConsumer<ExecOutput.Builder, ByteString> put, boolean marksEnd) {
            byte[] piece = new byte[PIECE];
            try {
                for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                    sending = true;
                    ExecOutput.Builder output = ExecOutput.newBuilder();
                    put.accept(output, ByteString.copyFrom(piece, 0, count));
                    if (!send(output.build())) {
                        return;
                    }
                    moved.addAndGet(count);
                    sending = false;
                }
                if (marksEnd) {
                    send(ExecOutput.newBuilder().setStdout(ByteString.EMPTY).build());
                }
            } catch (IOException e) {
                LOG.debug("task exec: the output has ended: {}", e.toString());
            }
        }

        /**
         * Waits for the remaining output while it still flows. A child of the program may hold the stream open for
         * ever.
         */
        void end() throws InterruptedException {
            long before = -1;
            while (!thread.join(Duration.ofMillis(LOOK_AGAIN_MILLIS)) && (sending || moved.get() != before)) {
                before = moved.get();
            }
        }
    }
}
