package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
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
        System.clearProperty(ExitMessage.EXIT_REASON);
        System.clearProperty(ExitMessage.READY);
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
        }
        for (Handler handler : before) {
            root.addHandler(handler);
        }
    }

    @Test
    void theReasonOfTheEndIsTheLastLine() {
        System.setProperty(ExitMessage.EXIT_REASON, "the port is taken; give another");
        root.info("strategy spread is gone");
        ExitMessage.say(err);
        root.severe("a thread that still runs");
        assertThat(written.toString(StandardCharsets.UTF_8))
                .contains("strategy spread is gone")
                .endsWith("\nosmia node: the port is taken; give another\n");
    }

    @Test
    void theFrameworkIsNotHeardOnceTheNodeHasGivenUp() {
        PrintStream out = ExitMessage.untilThen(err, () -> false);
        out.println("before");
        System.setProperty(ExitMessage.EXIT_REASON, "the port is taken");
        out.println("WARN : Could not get service");
        assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo("before\n");
    }

    @Test
    void theFrameworkIsHeardDuringAStopOnlyIfTheStartWasComplete() {
        PrintStream out = ExitMessage.untilThen(err, () -> true);
        out.println("ERROR : Error during instantiation");
        System.setProperty(ExitMessage.READY, "true");
        out.println("ERROR : The deactivate method has thrown");
        assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo("ERROR : The deactivate method has thrown\n");
    }

    @Test
    void aNodeThatWasToldToStopSaysNothing() {
        ExitMessage.say(err);
        assertThat(written.toString(StandardCharsets.UTF_8)).isEmpty();
    }
}
