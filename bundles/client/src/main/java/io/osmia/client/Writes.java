package io.osmia.client;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.NonNullable;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Writes objects of one kind so that a retry never applies a write twice. An answer can be lost after the commit; the refusal of
 * the repeated request then has to be told from a real conflict, by reading the object.
 *
 * @param <T> the object
 * @param <S> the part of the object that a caller writes
 */
final class Writes<T extends Message, S extends Message> {

    private final OsmiaClient client;
    private final Catalog<T> latest;
    private final Function<T, S> spec;
    private final UnaryOperator<S> asRead;

    Writes(OsmiaClient client, Function<OsmiaClient, Catalog.Calls<T>> calls, Function<T, S> spec) {
        this(client, calls, spec, UnaryOperator.identity());
    }

    /** @param asRead turns a written spec into the spec that a read returns */
    Writes(OsmiaClient client, Function<OsmiaClient, Catalog.Calls<T>> calls, Function<T, S> spec,
            UnaryOperator<S> asRead) {
        this.asRead = asRead;
        this.client = client;
        this.latest = new Catalog<>(client.linearizable(), calls);
        this.spec = spec;
    }

    T create(String name, S wanted, Supplier<T> call) {
        boolean wasFree = !name.isEmpty() && latest.named(name).isEmpty();
        Retries retries = new Retries(client);
        try {
            return retries.run(call);
        } catch (StatusRuntimeException e) {
            if (!wasFree || !retries.hasRetried() || e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                throw e;
            }
            return latest.named(name).filter(found -> has(found, wanted)).orElseThrow(() -> e);
        }
    }

    /** @param call writes the spec, on condition that the object still has the version of its first argument */
    T update(String reference, UnaryOperator<S> change, BiFunction<T, S, T> call) {
        return OptimisticUpdate.of(() -> {
            T before = latest.get(reference);
            S wanted = change.apply(spec.apply(before));
            Retries retries = new Retries(client);
            try {
                return retries.run(() -> call.apply(before, wanted));
            } catch (StatusRuntimeException e) {
                if (!retries.hasRetried() || !OptimisticUpdate.isStale(e)) {
                    throw e;
                }
                return written(before, wanted).orElseThrow(() -> e);
            }
        });
    }

    /** The object if the write without an answer was committed; empty if it was not. */
    private Optional<T> written(T before, S wanted) {
        String id = StoredObjects.id(before);
        T now = latest.get(id);
        if (has(now, wanted)) {
            return Optional.of(now);
        }
        if (has(now, spec.apply(before))) {
            return Optional.empty();
        }
        throw Status.ABORTED.withDescription("the answer to the update of " + latest.kind() + " " + id
                + " was lost, and another client has changed it since; read it to see whether the update was applied")
                .asRuntimeException();
    }

    /** @param call removes the object with this id */
    void remove(String reference, Consumer<String> call) {
        String id = StoredObjects.id(latest.get(reference));
        Retries retries = new Retries(client);
        try {
            retries.run(() -> {
                call.accept(id);
                return id;
            });
        } catch (StatusRuntimeException e) {
            if (!retries.hasRetried() || e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
    }

    private boolean has(T object, S wanted) {
        return NonNullable.fill(spec.apply(object)).equals(NonNullable.fill(asRead.apply(wanted)));
    }
}
