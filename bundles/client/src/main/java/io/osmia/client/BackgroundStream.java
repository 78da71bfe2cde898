package io.osmia.client;

import io.grpc.Context;
import io.grpc.Status;
import java.util.Spliterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A stream of the items that a blocking producer makes on a virtual thread. Closing it cancels the producer's gRPC calls. */
final class BackgroundStream<T> implements Spliterator<T> {

    /** The producer waits when the reader is behind by so many items. */
    private static final int WAITING_ITEMS = 256;

    /** The end of the stream has no value. */
    private record Item<T>(@Nullable T value, @Nullable Throwable failure) {}

    private final Context.CancellableContext calls = Context.current().withCancellation();
    private final BlockingQueue<Item<T>> queue = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(WAITING_ITEMS);
    private final Thread thread;
    private volatile boolean ended;

    private BackgroundStream(Consumer<Consumer<T>> producer) {
        thread = Thread.ofVirtual().name("osmia-client-stream")
                .uncaughtExceptionHandler((_, failure) -> queue.add(new Item<>(null, failure)))
                .unstarted(calls.wrap(() -> {
                    producer.accept(this::put);
                    queue.add(new Item<>(null, null));
                }));
    }

    /** @param producer passes the items to its argument; its exception is thrown to the reader, after the items */
    static <T> Stream<T> of(Consumer<Consumer<T>> producer) {
        BackgroundStream<T> stream = new BackgroundStream<>(producer);
        stream.thread.start();
        return StreamSupport.stream(stream, false).onClose(stream::close);
    }

    private void put(T value) {
        try {
            room.acquire();
        } catch (InterruptedException e) {
            throw interrupted();
        }
        queue.add(new Item<>(value, null));
    }

    @Override
    public boolean tryAdvance(Consumer<? super T> action) {
        Item<T> item = ended ? null : take();
        if (item == null || ended) {
            return false;
        }
        T value = item.value();
        if (value != null) {
            room.release();
            action.accept(value);
            return true;
        }
        close();
        return switch (item.failure()) {
            case null -> false;
            case Error error -> throw error;
            case Throwable failure -> throw (RuntimeException) failure;
        };
    }

    private Item<T> take() {
        try {
            return queue.take();
        } catch (InterruptedException e) {
            close();
            throw interrupted();
        }
    }

    private static RuntimeException interrupted() {
        Thread.currentThread().interrupt();
        return Status.CANCELLED.withDescription("the wait was interrupted").asRuntimeException();
    }

    private void close() {
        ended = true;
        queue.add(new Item<>(null, null));
        calls.close();
        thread.interrupt();
    }

    /** No splitting: a batch would delay items until later ones arrive. */
    @Override
    public @Nullable Spliterator<T> trySplit() {
        return null;
    }

    @Override
    public long estimateSize() {
        return Long.MAX_VALUE;
    }

    @Override
    public int characteristics() {
        return ORDERED | NONNULL;
    }
}
