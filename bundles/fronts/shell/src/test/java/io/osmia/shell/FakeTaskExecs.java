package io.osmia.shell;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.TaskExecsGrpc;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/** A fake exec service: every program echoes its input, writes to stderr, and exits with a code. */
final class FakeTaskExecs extends TaskExecsGrpc.TaskExecsImplBase {

    final List<ExecStart> started = new CopyOnWriteArrayList<>();
    volatile int exitCode;
    volatile String refusal = "";
    /** Whether programs keep printing until the client cancels the call. */
    volatile boolean endless;
    /** Counted down when a program has started. */
    final CountDownLatch begun = new CountDownLatch(1);
    /** Counted down when a client has cancelled its call. */
    final CountDownLatch cancelled = new CountDownLatch(1);

    @Override
    public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> observer) {
        ServerCallStreamObserver<ExecOutput> client = (ServerCallStreamObserver<ExecOutput>) observer;
        client.setOnCancelHandler(cancelled::countDown);
        return new StreamObserver<>() {
            @Override
            public void onNext(ExecInput input) {
                if (input.hasStart()) {
                    started.add(input.getStart());
                    begun.countDown();
                }
                if (!refusal.isEmpty()) {
                    client.onError(Status.FAILED_PRECONDITION.withDescription(refusal).asException());
                } else if (!input.getStdin().isEmpty()) {
                    client.onNext(ExecOutput.newBuilder().setStdout(input.getStdin()).build());
                }
            }

            @Override
            public void onError(Throwable cause) {
                throw new AssertionError(cause);
            }

            @Override
            public void onCompleted() {
                if (endless) {
                    Thread.ofVirtual().start(() -> print(client));
                } else if (refusal.isEmpty()) {
                    client.onNext(ExecOutput.newBuilder().setStderr(ByteString.copyFromUtf8("oops\n")).build());
                    client.onNext(ExecOutput.newBuilder().setExitCode(exitCode).build());
                    client.onCompleted();
                }
            }
        };
    }

    private void print(ServerCallStreamObserver<ExecOutput> client) {
        while (cancelled.getCount() > 0) {
            if (client.isReady()) {
                client.onNext(ExecOutput.newBuilder().setStdout(ByteString.copyFromUtf8("y\n")).build());
            } else {
                LockSupport.parkNanos(1);
            }
        }
    }
}
