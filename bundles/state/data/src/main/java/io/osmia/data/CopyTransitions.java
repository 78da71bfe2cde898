package io.osmia.data;

import io.osmia.wire.osmia.LocalData.State;

/** The table of the states of a copy of local data (rule 4.9.4). The page of the module {@code localdata} explains it. */
final class CopyTransitions {

    enum Event {
        /** A writer is assigned to the copy. */
        STARTED,
        /** Its last user has gone to another copy without a command. */
        LEFT,
        /** Its files or its node are gone. */
        VANISHED,
        /** A node reports its files again. */
        RETURNED,
        /** A move, a restore or a release makes it the data of a slot. */
        CHOSEN,
        /** Such a command has chosen another copy for all its users. */
        REPLACED,
        /** Its node has returned, with writes after the backup that has replaced it. */
        FOUND_NEWER
    }

    private CopyTransitions() {}

    static State after(State state, Event event) {
        return switch (event) {
            case STARTED -> state == State.LOST ? State.LOST : State.CURRENT;
            case LEFT -> state == State.CURRENT ? State.UNRESOLVED : state;
            case VANISHED -> state == State.STALE ? State.STALE : State.LOST;
            case RETURNED -> state == State.LOST ? State.CURRENT : state;
            case CHOSEN -> State.CURRENT;
            case REPLACED -> State.STALE;
            case FOUND_NEWER -> state == State.STALE ? State.UNRESOLVED : state;
        };
    }
}
