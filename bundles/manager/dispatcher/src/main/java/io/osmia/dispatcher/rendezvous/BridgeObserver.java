package io.osmia.dispatcher.rendezvous;

import io.grpc.stub.StreamObserver;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Receives the messages of the client or of the node. The first message identifies the bridge. */
final class BridgeObserver<T, B> implements StreamObserver<T> {

    private final Function<T, @Nullable B> begin;
    private final BiConsumer<B, T> pass;
    private final Consumer<B> completed;
    private final Consumer<B> gone;
    private volatile @Nullable B bridge;
    private boolean begun;

    /**
     * @param begin handles the first message, and returns its bridge; null when the call was refused
     * @param completed called when the sender has completed its stream
     * @param gone called when the other end of the call has gone away
     */
    BridgeObserver(Function<T, @Nullable B> begin, BiConsumer<B, T> pass, Consumer<B> completed, Consumer<B> gone) {
        this.begin = begin;
        this.pass = pass;
        this.completed = completed;
        this.gone = gone;
    }

    void tell(Consumer<B> news) {
        B known = bridge;
        if (known != null) {
            news.accept(known);
        }
    }

    void gone() {
        tell(gone);
    }

    @Override
    public void onNext(T message) {
        if (begun) {
            tell(known -> pass.accept(known, message));
        } else {
            begun = true;
            bridge = begin.apply(message);
        }
    }

    @Override
    public void onError(Throwable cause) {
        gone();
    }

    @Override
    public void onCompleted() {
        tell(completed);
    }
}
