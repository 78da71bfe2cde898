package io.osmia.node.internal;

import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells once that the node is ready, and what to type next, for people who run it in the foreground. */
final class ReadyNotice {

    /** System property by which the launcher tells a stop from a start that is broken off. */
    private static final String READY = "osmia.ready";

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    private final Path socket;
    private boolean serves;
    private boolean hasSession;
    private boolean given;

    /** @param socket on which the node accepts commands while it is a manager */
    ReadyNotice(Path socket) {
        this.socket = socket;
    }

    /** The listeners of the manager accept connections. */
    void serves() {
        serves = true;
    }

    /** A manager knows that this node takes tasks. */
    void hasSession() {
        hasSession = true;
    }

    /** The text when there is something new to tell. */
    Optional<String> text(boolean manager) {
        if (given || !hasSession || (manager && !serves)) {
            return Optional.empty();
        }
        given = true;
        return Optional.of(manager
                ? "ready, and accepts commands on " + socket + "; try 'osmia --socket \"" + socket + "\" node ls'"
                : "ready, and takes tasks; a worker accepts no commands, so ask a manager: osmia node ls");
    }

    /** Tells the log and the launcher. */
    static void announce(String text) {
        System.setProperty(READY, "true");
        LOG.info("node: {}", text);
    }
}
