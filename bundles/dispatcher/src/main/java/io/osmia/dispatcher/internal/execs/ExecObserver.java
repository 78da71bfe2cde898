package io.osmia.dispatcher.internal.execs;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the messages of the client or of the node. The first message identifies the exec. */
abstract class ExecObserver<T> implements StreamObserver<T> {

    private volatile @Nullable ExecBridge program;
    private boolean begun;

    /** Handles the first message, and returns its exec; null when the call was refused. */
    abstract @Nullable ExecBridge begin(T message);

    abstract void pass(ExecBridge to, T message);

    /** Called when the sender has completed its stream. */
    abstract void end(ExecBridge of);

    final void tell(Consumer<ExecBridge> news) {
        ExecBridge known = program;
        if (known != null) {
            news.accept(known);
        }
    }

    /** The other end of the call has gone away. */
    final void gone(Status why) {
        tell(known -> known.end(why));
    }

    @Override
    public final void onNext(T message) {
        if (begun) {
            tell(known -> pass(known, message));
        } else {
            begun = true;
            program = begin(message);
        }
    }

    @Override
    public final void onError(Throwable cause) {
        gone(Status.fromThrowable(cause));
    }

    @Override
    public final void onCompleted() {
        tell(this::end);
    }
}
