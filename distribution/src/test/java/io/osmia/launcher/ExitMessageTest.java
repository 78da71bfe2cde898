package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.embed.NodeState;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.Handler;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExitMessageTest {

    private final Logger root = Logger.getLogger("");
    private final Handler[] before = root.getHandlers();
    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(written, true, StandardCharsets.UTF_8);

    @BeforeEach
    void log() {
        System.setErr(err);
        Logging.configure("info");
    }

    @AfterEach
    void restore() {
        System.setErr(standardError);
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
        }
        for (Handler handler : before) {
            root.addHandler(handler);
        }
    }

    private static NodeState ended(String failure) {
        return new NodeState(NodeState.Phase.ENDED, NodeState.Role.NONE, "", failure);
    }

    @Test
    void theReasonOfTheEndIsTheLastLine() {
        root.info("strategy spread is gone");
        ExitMessage.say(ended("the port is taken; give another"), err);
        root.severe("a thread that still runs");
        assertThat(written.toString(StandardCharsets.UTF_8))
                .contains("strategy spread is gone")
                .endsWith("\nosmia node: the port is taken; give another\n");
    }

    @Test
    void aNodeThatWasToldToStopSaysNothing() {
        ExitMessage.say(ended(""), err);
        assertThat(written.toString(StandardCharsets.UTF_8)).isEmpty();
    }
}
