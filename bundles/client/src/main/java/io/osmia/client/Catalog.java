package io.osmia.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of one kind. A reference to an object is its full id, its name, or a prefix of its id that no other object has;
 * they are tried in this order (rule 10.1.4).
 *
 * @param <T> the message of the kind, such as {@code Service}
 */
public final class Catalog<T> {

    private static final int IDS_IN_MESSAGE = 3;

    /**
     * The calls for one kind.
     *
     * @param list takes names and id prefixes as filters; an empty list is no filter
     * @param names all names, to suggest a correction
     */
    record Calls<T>(
            Function<T, String> id,
            Function<String, T> get,
            BiFunction<List<String>, List<String>, List<T>> list,
            Function<Catalog<T>, Stream<String>> names) {}

    private final String kind;
    private final Calls<T> calls;

    Catalog(String kind, Calls<T> calls) {
        this.kind = kind;
        this.calls = calls;
    }

    /** The kind of object in lower case, such as {@code service}. */
    public String kind() {
        return kind;
    }

    public List<T> list() {
        return calls.list().apply(List.of(), List.of());
    }

    /** @throws LookupException if no object or more than one matches the reference */
    public T get(String reference) {
        return find(reference).orElseThrow(() -> new LookupException(
                LookupException.Reason.NOT_FOUND,
                kind,
                kind + " " + reference + " not found",
                Nearest.question(reference, calls.names().apply(this).toList())));
    }

    /** @throws LookupException if the reference is empty, or more than one object matches it */
    public Optional<T> find(String reference) {
        if (reference.isEmpty()) {
            throw new LookupException(LookupException.Reason.EMPTY, kind, "an empty word is no " + kind, "");
        }
        Optional<T> exact = byId(reference);
        if (exact.isPresent()) {
            return exact;
        }
        List<T> found = calls.list().apply(List.of(reference), List.of());
        if (found.isEmpty()) {
            found = calls.list().apply(List.of(), List.of(reference));
        }
        if (found.size() > 1) {
            String ids = found.stream().limit(IDS_IN_MESSAGE).map(calls.id()).collect(Collectors.joining(", "));
            throw new LookupException(LookupException.Reason.AMBIGUOUS, kind,
                    kind + " " + reference + " is ambiguous (" + found.size() + " matches found: " + ids
                            + (found.size() > IDS_IN_MESSAGE ? ", ..." : "") + "); give the id of one",
                    "");
        }
        return found.stream().findFirst();
    }

    private Optional<T> byId(String id) {
        try {
            return Optional.of(calls.get().apply(id));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND
                    || e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
