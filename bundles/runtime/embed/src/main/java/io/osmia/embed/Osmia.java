package io.osmia.embed;

/**
 * Runs nodes inside this program.
 *
 * {@snippet :
 * try (EmbeddedNode node = Osmia.node().stateDir(dir).executor(new MyExecutor()).start()) {
 *     node.client().nodes().list();
 * }
 * }
 *
 * A node never ends the process, and changes none of its system properties, security providers, signal handlers or logging.
 * Several nodes can share a JVM.
 */
public final class Osmia {

    private Osmia() {}

    /** Begins the description of a node. */
    public static NodeBuilder node() {
        return new NodeBuilder();
    }
}
