package io.osmia.itests.harness;

import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeException;
import io.osmia.embed.NodeState;
import io.osmia.embed.Osmia;
import io.osmia.settings.node.NodeSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** One start of a {@link Node} as an embedded node in the test's JVM. */
final class JvmNode {

    private static final String TOKEN = NodeSetting.JOIN_TOKEN.variable();

    private final JvmLog log;
    private final EmbeddedNode node;

    /** @param flags as on the command line, each value in a word of its own */
    JvmNode(List<String> flags, Map<String, String> environment, Path file) throws IOException {
        if (!environment.keySet().stream().allMatch(TOKEN::equals)) {
            throw new IllegalStateException("only a process can have the environment " + environment.keySet());
        }
        NodeBuilder builder = Osmia.node();
        environment.values().forEach(token -> builder.flag(NodeSetting.JOIN_TOKEN.flag(), token));
        for (Iterator<String> words = flags.iterator(); words.hasNext();) {
            String flag = words.next();
            builder.flag(flag, NodeSetting.of(flag).orElseThrow().takesArgument() ? words.next() : "true");
        }
        log = new JvmLog(file);
        JvmLog.NODE.set(String.valueOf(file.getFileName()).replace(".log", ""));
        try {
            node = builder.listener(this::heard).launch();
        } catch (NodeException e) {
            log.close();
            throw e;
        } finally {
            JvmLog.NODE.remove();
        }
    }

    private void heard(NodeState state) {
        if (state.phase() == NodeState.Phase.ENDED) {
            log.write("ended: " + state.failure());
            log.close();
        }
    }

    boolean isAlive() {
        return node.state().phase() != NodeState.Phase.ENDED;
    }

    /** Returns the exit code that the launcher would have. */
    int awaitEnd(Duration bound) {
        node.await(state -> state.phase() == NodeState.Phase.ENDED, bound);
        return stop();
    }

    void beginStop() {
        node.stop();
    }

    int stop() {
        node.close();
        if (isAlive()) {
            throw new AssertionError("node does not stop");
        }
        return node.state().failure().isEmpty() ? 0 : 1;
    }
}
