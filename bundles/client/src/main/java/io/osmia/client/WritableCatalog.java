package io.osmia.client;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The objects of a kind that is created, changed and removed by its spec.
 *
 * @param <T> the message of the kind, such as {@code Secret}
 * @param <S> its spec, such as {@code SecretSpec}
 */
public final class WritableCatalog<T, S> extends Catalog<T> {

    private final Function<S, T> create;
    private final BiFunction<String, UnaryOperator<S>, T> update;
    private final Consumer<String> remove;

    WritableCatalog(OsmiaClient client, Function<OsmiaClient, Calls<T>> calls, Function<S, T> create,
            BiFunction<String, UnaryOperator<S>, T> update, Consumer<String> remove) {
        super(client, calls);
        this.create = create;
        this.update = update;
        this.remove = remove;
    }

    /**
     * Creates an object. If the answer is lost in a change of the leader, the client finds the object by its name and spec and
     * returns it.
     *
     * @throws io.grpc.StatusRuntimeException ALREADY_EXISTS if the name is taken, INVALID_ARGUMENT if the spec is wrong
     */
    public T create(S spec) {
        return create.apply(spec);
    }

    /**
     * Reads the spec, changes it and writes it. The change takes effect once, also if an answer is lost.
     *
     * @param change called again with the newer spec if another client has written the object in between
     * @throws io.grpc.StatusRuntimeException ABORTED if an answer was lost and another client has changed the spec since
     */
    public T update(String reference, UnaryOperator<S> change) {
        return update.apply(reference, change);
    }

    /** Removes the object; see {@link #get} for the reference. */
    public void remove(String reference) {
        remove.accept(reference);
    }
}
