package io.osmia.client;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.Event.Action;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the objects of one kind, and then their changes. A broken call is resumed at its last version. If no version is known
 * or the manager's history does not reach back to it, the objects are listed again and compared with the reported ones.
 */
final class ObjectWatch<T> {

    private static final int ALL_ACTIONS = 7;

    private final OsmiaClient client;
    private final String kind;
    private final Supplier<List<T>> list;
    private final Consumer<Event<T>> listener;
    private final Map<String, T> reported = new HashMap<>();
    private @Nullable Version position;
    private Retries retries;

    /** @param list a linearizable read, so that it includes all changes before the start of the call */
    ObjectWatch(OsmiaClient client, String kind, Supplier<List<T>> list, Consumer<Event<T>> listener) {
        this.client = client;
        this.kind = kind;
        this.list = list;
        this.listener = listener;
        this.retries = new Retries(client);
    }

    /** Ends only with an exception; CANCELLED when the thread's gRPC context is cancelled. */
    void run() {
        while (true) {
            Context.CancellableContext call = Context.current().withCancellation();
            try {
                call.run(this::follow);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                    position = null;
                } else {
                    retries.pauseAfter(e);
                }
            } finally {
                call.close();
            }
        }
    }

    private void follow() {
        WatchRequest.Builder request = WatchRequest.newBuilder()
                .addEntries(WatchRequest.WatchEntry.newBuilder().setKind(kind).setActionValue(ALL_ACTIONS));
        if (position != null) {
            request.setResumeFrom(position);
        }
        Iterator<WatchMessage> messages = WatchGrpc.newBlockingStub(client.channel()).watch(request.build());
        // The first message is empty, and confirms that no later change will be missed (rule 9.2.2).
        if (messages.hasNext() && position == null) {
            compare(list.get());
        }
        retries = new Retries(client);
        messages.forEachRemaining(message -> {
            message.getEventsList().forEach(this::take);
            position = message.hasVersion() ? message.getVersion() : position;
        });
        throw Status.UNAVAILABLE.withDescription("the manager has ended the watch; try again").asRuntimeException();
    }

    private void compare(List<T> present) {
        Map<String, T> gone = new HashMap<>(reported);
        present.forEach(object -> gone.remove(StoredObjects.id(object)));
        // Removals come first: a new object may have taken the name of a removed one.
        gone.values().forEach(this::removed);
        present.forEach(this::changed);
    }

    @SuppressWarnings("unchecked") // the request selects only objects of this kind
    private void take(WatchMessage.Event event) {
        T object = (T) event.getObject().getAllFields().values().iterator().next();
        if (event.getAction() == WatchActionKind.WATCH_ACTION_REMOVE) {
            removed(object);
        } else {
            changed(object);
        }
    }

    /** The call also has changes that are older than the list; they are left out. */
    private void changed(T object) {
        String id = StoredObjects.id(object);
        T before = reported.get(id);
        if (before == null || StoredObjects.version(before) < StoredObjects.version(object)) {
            reported.put(id, object);
            listener.accept(new Event<>(before == null ? Action.CREATED : Action.UPDATED, object));
        }
    }

    private void removed(T object) {
        if (reported.remove(StoredObjects.id(object)) != null) {
            listener.accept(new Event<>(Action.REMOVED, object));
        }
    }
}
