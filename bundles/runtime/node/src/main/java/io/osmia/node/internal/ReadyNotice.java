package io.osmia.node.internal;

import java.nio.file.Path;
import java.util.Optional;

/** The notice that the node is ready, with the next command to try, for users who run it in the foreground. */
final class ReadyNotice {

    private final Path socket;
    private boolean serves;
    private boolean hasSession;
    private boolean given;

    /** @param socket on which the node accepts commands while it is a manager */
    ReadyNotice(Path socket) {
        this.socket = socket;
    }

    /** Called when the listeners of the manager accept connections. */
    void serves() {
        serves = true;
    }

    /** Called when the agent has a session with a manager. */
    void hasSession() {
        hasSession = true;
    }

    /** The notice; empty if the node is not ready yet, or the notice was given already. */
    Optional<String> text(boolean manager) {
        if (given || !hasSession || (manager && !serves)) {
            return Optional.empty();
        }
        given = true;
        return Optional.of(manager
                ? "ready, and accepts commands on " + socket + "; try 'osmia --socket \"" + socket + "\" node ls'"
                : "ready, and accepts tasks; a worker accepts no commands, so ask a manager: osmia node ls");
    }
}
