package io.osmia.control.internal.watch;

import io.osmia.store.Change;
import io.osmia.wire.swarmkit.WatchActionKind;

/** Converts kinds of changes to the protocol's watch actions. */
final class Actions {

    private Actions() {}

    static WatchActionKind of(Change.Kind kind) {
        return switch (kind) {
            case CREATE -> WatchActionKind.WATCH_ACTION_CREATE;
            case UPDATE -> WatchActionKind.WATCH_ACTION_UPDATE;
            case REMOVE -> WatchActionKind.WATCH_ACTION_REMOVE;
        };
    }
}
