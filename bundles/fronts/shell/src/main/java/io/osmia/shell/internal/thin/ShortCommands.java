package io.osmia.shell.internal.thin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The commands that a manager may run for the thin client. They use no file, program or input of the caller, and they end soon, so
 * they need not outlast a restart of the manager. A command that is not listed runs in the caller's process.
 */
final class ShortCommands {

    private static final Map<String, Set<String>> BY_GROUP = Map.of(
            "service", Set.of("ls", "inspect", "ps", "history", "runs", "autoscaling", "create", "update", "scale",
                    "restart", "rollback", "rebalance", "promote", "run", "rm"),
            "node", Set.of("ls", "inspect", "ps", "update", "activate", "pause", "drain", "promote", "demote", "rm"),
            "task", Set.of("ls", "inspect", "why"),
            "network", Set.of("ls", "inspect", "create"),
            "volume", Set.of("ls", "inspect", "create", "update"),
            "secret", Set.of("ls", "inspect", "rm"),
            "config", Set.of("ls", "rm"),
            "stack", Set.of("ls", "ps", "services"),
            "cluster", Set.of("ls", "inspect", "status"),
            "plugin", Set.of("ls", "inspect"));

    /** Flags that make a command wait, read files, or call another manager. So does each flag whose value is a path. */
    private static final Set<String> LOCAL_FLAGS =
            Set.of("--move-volumes", "--wait", "--detach", "--with-registry-auth", "--host", "--tls", "--help",
                    "--version");

    private ShortCommands() {}

    static boolean isListed(List<String> words) {
        return words.indexOf("status") == 0
                || (words.size() >= 2 && BY_GROUP.getOrDefault(words.get(0), Set.of()).contains(words.get(1)));
    }

    /** Whether the command may ask a person before it gives a volume a second writer. A manager cannot read the answer. */
    static boolean mayAsk(List<String> listed) {
        return listed.getFirst().equals("service") && Set.of("create", "update", "scale").contains(listed.get(1));
    }

    /** Whether the command may take the stack's name from a Compose project of the caller. */
    static boolean mayReadProject(List<String> listed, Map<String, String> environment) {
        if (!listed.getFirst().equals("stack") || listed.get(1).equals("ls")) {
            return false;
        }
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            for (String name : List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")) {
                if (Files.exists(folder.resolve(name))) {
                    return true;
                }
            }
        }
        return environment.containsKey("COMPOSE_FILE") || Files.exists(Path.of(".env"));
    }

    static boolean hasNoLocalFlag(ParseResult parsed) {
        for (ArgSpec given : parsed.matchedArgs()) {
            if (List.of(given.auxiliaryTypes()).contains(Path.class)
                    || (given instanceof OptionSpec option && LOCAL_FLAGS.contains(option.longestName()))) {
                return false;
            }
        }
        return !parsed.hasSubcommand() || hasNoLocalFlag(parsed.subcommand());
    }
}
