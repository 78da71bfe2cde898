package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.shell.process.ExitCode;
import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Commands that the manager runs for the command line. Their control socket is a plain file, so no other way can succeed. */
abstract class ThinClientCases {

    private final Node node;
    private final Path control;

    ThinClientCases(Node node, Path dir) throws IOException {
        this.node = node;
        this.control = Files.createTempFile(dir, "thin", "");
        Files.createSymbolicLink(UnixSockets.forCommands(control), UnixSockets.forCommands(node.socket()));
    }

    private Distribution.Result thin(String words) throws Exception {
        return Distribution.run(Map.of("SWARM_SOCKET", control.toString(), "COLOUR", "grün"),
                Stream.concat(Stream.of(Distribution.launcher()), Stream.of(words.split(" "))).toList());
    }

    @Test
    void outputErrorsAndExitCodesAreThoseOfTheFullClient() throws Exception {
        for (String words : List.of("node ls --quiet", "service inspect nobody", "service scale web=many")) {
            assertThat(thin(words)).as(words).isEqualTo(node.cli(words.split(" ")));
        }
    }

    @Test
    void aVariableHasTheCallersValue() throws Exception {
        assertThat(thin("service create --name thin --env COLOUR --plan --show-values osmia/host true"))
                .satisfies(result -> assertThat(result.out()).contains("COLOUR=grün"))
                .returns(ExitCode.WOULD_CHANGE, Distribution.Result::code);
    }

    @Test
    void theManagerOpensNoFileOfTheCallerAndDoesNotWait() throws Exception {
        for (String flag : List.of("--env-file " + control, "--wait")) {
            assertThat(thin("service create --name thin " + flag + " osmia/host true").code()).as(flag)
                    .isEqualTo(ExitCode.UNREACHABLE);
        }
        assertThat(node.cli("service", "ls").out()).doesNotContain(" thin ");
    }
}
