package io.osmia.itests.manual;

import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Prepared;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the commands of a page in a folder. Plain calls of {@code osmia} run in the test's JVM, and print what a terminal shows.
 *
 * @param prefix the command before {@code sh}, which enters the node's machine or sets environment variables
 */
public record ReadersTerminal(Node node, Path folder, List<String> prefix) implements Transcript.Terminal {

    private static final String COMPOSE = "docker compose";

    @Override
    public Distribution.Result run(String command) throws Exception {
        // The commands of a Compose project and relative paths need the working directory.
        if (!command.replaceAll("'[^']*'", "").matches("osmia (?!stack (up|exec|run|restart|down))[^|<>;]*")
                || command.contains(" ./")) {
            return sh(command.startsWith(COMPOSE) ? Prepared.compose() + command.substring(COMPOSE.length()) : command);
        }
        String[] words = sh("printf '%s\\n' " + command).lines().stream().skip(1)
                .map(word -> Files.isRegularFile(folder.resolve(word)) ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);
        return CommandInJvm.atTerminal(node.socket(), words);
    }

    private Distribution.Result sh(String script) throws Exception {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("sh", "-ec", "cd \"$0\"\n" + script, folder.toString()));
        // Only the Python in /usr/bin has Debian's modules.
        String path = String.join(":", Distribution.HOME + "/bin", System.getProperty("java.home") + "/bin", "/usr/bin",
                System.getenv("PATH"));
        return Distribution.run(Map.of("PATH", path, "SWARM_SOCKET", node.socket().toString(), "no_proxy", "*",
                "no_grpc_proxy", "127.0.0.1"), command);
    }
}
