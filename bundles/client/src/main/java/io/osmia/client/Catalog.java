package io.osmia.client;

import io.grpc.Status;
import io.osmia.model.ObjectIds;
import io.osmia.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of one kind. A reference to an object is its full id, its name, or a prefix of its id that no other object has;
 * they are tried in this order (rule 10.1.4). Thread-safe.
 *
 * @param <T> the message of the kind, such as {@code Service}
 */
public class Catalog<T> {

    private static final int IDS_IN_MESSAGE = 3;

    /**
     * The calls for one kind.
     *
     * @param list takes names and id prefixes as filters; an empty list is no filter
     * @param names all names, to suggest a correction
     */
    record Calls<T>(
            String kind,
            Function<String, Future<T>> get,
            BiFunction<List<String>, List<String>, List<T>> list,
            Function<Catalog<T>, Stream<String>> names) {}

    private final OsmiaClient client;
    private final String kind;
    private final Function<OsmiaClient, Calls<T>> source;
    private final Calls<T> calls;

    Catalog(OsmiaClient client, Function<OsmiaClient, Calls<T>> source) {
        this.client = client;
        this.source = source;
        this.calls = source.apply(client);
        this.kind = calls.kind();
    }

    /** The kind of object in lower case, such as {@code service}. */
    public String kind() {
        return kind;
    }

    /** {@return all objects of the kind} */
    public List<T> list() {
        return list(List.of(), List.of());
    }

    /**
     * The objects that exist, as {@link Event.Action#CREATED}, and then each change. The stream has no end: it blocks until the
     * next change, and goes on over changes of the leader and the loss of a manager. After a long interruption it may skip
     * intermediate states, but never the last state of an object. Any thread may close the stream, which ends it.
     *
     * {@snippet :
     * try (Stream<Event<Service>> events = client.services().watch()) {
     *     events.forEach(event -> IO.println(event.action() + " " + event.object().getId()));
     * }
     * }
     */
    public Stream<Event<T>> watch() {
        Calls<T> latest = source.apply(client.linearizable());
        return BackgroundStream.of(events -> new ObjectWatch<>(
                client, kind, () -> latest.list().apply(List.of(), List.of()), events).run());
    }

    /**
     * The object with this id, name or prefix of an id.
     *
     * @throws LookupException if no object or more than one matches the reference
     */
    public T get(String reference) {
        return find(reference).orElseThrow(() -> new LookupException(
                LookupException.Reason.NOT_FOUND,
                kind,
                kind + " " + reference + " not found",
                Nearest.question(reference, calls.names().apply(this).toList())));
    }

    /**
     * Like {@link #get}, but empty if no object matches.
     *
     * @throws LookupException if the reference is empty, or more than one object matches it
     */
    public Optional<T> find(String reference) {
        requireText(reference);
        Optional<T> exact = reference.length() == ObjectIds.LENGTH
                ? client.retry(() -> await(calls.get().apply(reference))).or(() -> named(reference))
                : client.retry(() -> byIdOrName(reference));
        return exact.or(() -> only(reference, list(List.of(), List.of(reference))));
    }

    /** The reference is probably a name, but some resources have ids of any length. Both calls share one round trip. */
    private Optional<T> byIdOrName(String reference) {
        Future<T> withId = calls.get().apply(reference);
        List<T> withName = calls.list().apply(List.of(reference), List.of());
        return await(withId).or(() -> only(reference, withName));
    }

    private void requireText(String reference) {
        if (reference.isEmpty()) {
            throw new LookupException(LookupException.Reason.EMPTY, kind, "the name or id of the " + kind + " is empty",
                    "");
        }
    }

    private Optional<T> only(String reference, List<T> found) {
        if (found.size() > 1) {
            String ids = found.stream().limit(IDS_IN_MESSAGE).map(StoredObjects::id).collect(Collectors.joining(", "));
            throw new LookupException(LookupException.Reason.AMBIGUOUS, kind,
                    kind + " " + reference + " is ambiguous (" + found.size() + " matches found: " + ids
                            + (found.size() > IDS_IN_MESSAGE ? ", ..." : "") + "); give the id of one",
                    "");
        }
        return found.stream().findFirst();
    }

    /**
     * The object with this name, in any letter case. Unlike {@link #find}, it never takes the name for a prefix of an id, so it is
     * the test for the absence of an object.
     *
     * @throws LookupException if the name is empty, or several nodes have it
     */
    public Optional<T> named(String name) {
        requireText(name);
        return only(name, list(List.of(name), List.of()));
    }

    private List<T> list(List<String> names, List<String> idPrefixes) {
        return client.retry(() -> calls.list().apply(names, idPrefixes));
    }

    /** Empty if no object has the id. */
    private Optional<T> await(Future<T> withId) {
        try {
            return Optional.of(withId.get());
        } catch (ExecutionException e) {
            Status status = Status.fromThrowable(e);
            if (status.getCode() == Status.Code.NOT_FOUND || status.getCode() == Status.Code.INVALID_ARGUMENT) {
                return Optional.empty();
            }
            throw status.asRuntimeException(Status.trailersFromThrowable(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("the wait was interrupted").withCause(e).asRuntimeException();
        }
    }
}
