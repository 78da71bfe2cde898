package io.osmia.console.internal.gogo;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.ClientRole;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.felix.gogo.jline.Posix;
import org.apache.felix.gogo.jline.Procedural;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs generated scripts in the node's shell, and in a Gogo with Felix's own commands. {@code -Dosmia.seeds=N} runs more. */
class StockGogoTest {
    private static final Function NOTHING = (_, _) -> null;
    private static final Function UPPER = (_, _) -> {
        Process process = Process.Utils.current();
        process.out().print(new String(process.in().readAllBytes(), StandardCharsets.UTF_8).toUpperCase(Locale.ROOT));
        return null;
    };

    private record Outcome(int code, String out) {}

    @Test
    @Timeout(600)
    void scriptsHaveTheSameOutputAndExitCode(@TempDir Path folder) throws Exception {
        // A command without a role fails with 1.
        TestConsoles consoles = new TestConsoles(folder.resolve("s")).with("test", "fail", "")
                .with("nothing", NOTHING).with("upper", UPPER);
        try (FakeManager _ = new FakeManager(folder.resolve("s").toString())) {
            for (int seed = 0; seed < Integer.getInteger("osmia.seeds", 100); seed++) {
                RandomScript script = new RandomScript(seed);
                TestConsoles.Result ours = consoles.run(ClientRole.OPERATOR, "", script.ours());

                assertThat(new Outcome(ours.code(), ours.out()))
                        .as("seed %d:%n%s%s", seed, script.ours(), ours.err().replaceAll(".*test:fail.*\n", ""))
                        .isEqualTo(stock(script.stock()));
            }
        }
    }

    private static Outcome stock(String script) throws Exception {
        CommandProcessorImpl gogo = new CommandProcessorImpl();
        for (String name : List.of("each", "if", "not", "throw", "try", "while")) {
            gogo.addCommand("gogo", new Procedural(), name);
        }
        gogo.addCommand("gogo", new Posix(gogo), "echo");
        AtomicInteger code = new AtomicInteger();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (CommandSession session =
                gogo.createSession(InputStream.nullInputStream(), out, OutputStream.nullOutputStream())) {
            session.put("nothing", NOTHING);
            session.put("upper", UPPER);
            session.put("failed", (Function) (_, _) -> code.incrementAndGet());
            session.put("fail", (Function) (_, _) -> {
                Process.Utils.current().error(1);
                return null;
            });
            session.execute(script);
        } finally {
            gogo.stop();
        }
        return new Outcome(code.get(), out.toString(StandardCharsets.UTF_8));
    }
}
