package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.filter.PipeFilters;
import io.osmia.shell.internal.tree.CommandTree;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.ClientRole;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** Every command has a role, or is listed here as unavailable in a node's shell. */
class CommandRolesTest {

    private static final CommandContext STANDING = new CommandContext(ClientRole.OPERATOR, PipeFilters.ALL);

    private static Map<String, String> roles() {
        Map<String, String> roles = new TreeMap<>();
        CommandTree.entries(STANDING).forEach(entry -> collect("", entry, roles));
        return roles;
    }

    private static void collect(String before, Entry entry, Map<String, String> roles) {
        String name = before + entry.name();
        if (entry.children().isEmpty()) {
            ClientRole role = entry.role();
            roles.put(name, role == null ? "nobody" : role.word());
        }
        entry.children().forEach(child -> collect(name + " ", child, roles));
    }

    private static List<String> of(String role) {
        return roles().entrySet().stream().filter(e -> e.getValue().equals(role)).map(Map.Entry::getKey).toList();
    }

    @Test
    void viewersGiveTheseCommandsAndNoOthers() {
        assertThat(of("viewer")).containsExactly(
                "cluster doctor", "cluster inspect", "cluster leader", "cluster ls", "cluster status",
                "cluster what-if",
                "config inspect", "config ls",
                "count",
                "events",
                "executor inspect", "executor ls",
                "get", "grep", "head",
                "network inspect", "network ls",
                "node inspect", "node ls", "node ps", "node top",
                "plugin inspect", "plugin ls", "plugin settings",
                "problem ls",
                "registry ls",
                "secret inspect", "secret ls",
                "service autoscaling", "service history",
                "service inspect", "service logs", "service ls", "service ps", "service runs",
                "service top",
                "sort",
                "stack export", "stack history", "stack logs", "stack ls", "stack ps", "stack services",
                "status",
                "strategy diff", "strategy inspect", "strategy ls",
                "tail",
                "task inspect", "task logs", "task ls", "task why",
                "team inspect", "team ls",
                "version",
                "volume inspect", "volume local", "volume ls",
                "where");
    }

    @Test
    void theseAreForNobody() {
        assertThat(of("nobody"))
                .containsExactly("cluster certificate", "cluster import", "cluster recover", "cluster restore",
                        "cluster upgrade", "completion", "context ls", "context rm", "context set", "context use",
                        "dashboard",
                        "docker context", "docker env", "image push", "login", "node add", "node doctor", "node join",
                        "node leave", "node log-level", "node report",
                        "quickstart", "service forward", "shell", "stack pull");
    }

    @Test
    void allOthersAreForOperators() {
        assertThat(of("operator")).contains("service create", "plugin install", "cluster join-token",
                "cluster backup");
        assertThat(roles().values()).isSubsetOf("viewer", "operator", "nobody");
    }

    /** In a node's shell, a file argument would give a viewer access to the node's files. */
    @Test
    void noCommandOfViewersTakesAFile() {
        CommandTree tree = CommandTree.of(
                new Surroundings(InputStream.nullInputStream(), System.out, System.err, Map.of(), "",
                        InstantSource.system(), pause -> {}, place -> {
                            throw new NotReachableException("not asked");
                        }),
                STANDING, "--help");
        assertThat(commands(tree.root())
                .filter(line -> tree.role(line.getCommandSpec()) == ClientRole.VIEWER)
                .flatMap(line -> Stream.concat(
                        line.getCommandSpec().options().stream(),
                        line.getCommandSpec().positionalParameters().stream())))
                .isNotEmpty()
                .noneMatch(CommandRolesTest::isFile);
    }

    private static boolean isFile(ArgSpec argument) {
        return Stream.of(argument.typeInfo().getType(), argument.auxiliaryTypes()[0])
                .anyMatch(type -> type == Path.class || type == File.class);
    }

    private static Stream<CommandLine> commands(CommandLine line) {
        return Stream.concat(
                Stream.of(line), line.getSubcommands().values().stream().flatMap(CommandRolesTest::commands));
    }
}
