package io.osmia.shell.internal.tree;

import io.osmia.shell.internal.attach.ShellCommand;
import io.osmia.shell.internal.cluster.StatusCommand;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.GlobalOptions;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.VersionCommand;
import io.osmia.shell.internal.context.ContextCommands;
import io.osmia.shell.internal.dashboard.DashboardCommand;
import io.osmia.shell.internal.docker.DockerCommands;
import io.osmia.shell.internal.events.AuditCommand;
import io.osmia.shell.internal.events.EventsCommand;
import io.osmia.shell.internal.login.LoginCommands;
import io.osmia.shell.internal.machines.MachineCommands;
import io.osmia.shell.internal.network.NetworkCommands;
import io.osmia.shell.internal.payload.PayloadCommands;
import io.osmia.shell.internal.plugin.ExecutorCommands;
import io.osmia.shell.internal.plugin.PluginCommands;
import io.osmia.shell.internal.plugin.StrategyCommands;
import io.osmia.shell.internal.policy.PolicyCommands;
import io.osmia.shell.internal.problem.ProblemCommands;
import io.osmia.shell.internal.quickstart.QuickstartCommand;
import io.osmia.shell.internal.registry.RegistryCommands;
import io.osmia.shell.internal.run.RunCommand;
import io.osmia.shell.internal.service.ServiceCommands;
import io.osmia.shell.internal.stack.StackCommands;
import io.osmia.shell.internal.task.ServiceForward;
import io.osmia.shell.internal.task.TaskCommands;
import io.osmia.shell.internal.team.TeamCommands;
import io.osmia.shell.internal.volume.VolumeCommands;
import io.osmia.shell.internal.why.TaskWhy;
import io.osmia.shell.offline.OfflineCommand;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.ClientRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The tree of commands. Only the commands that the arguments name are built, because building all of them takes longer than
 * running one. Help gets all commands below its first word, and unknown words get the whole tree.
 */
public final class CommandTree {

    /** Flags that a shell inside a node lacks: it always calls its own node. */
    private static final List<String> FLAGS_OF_THE_COMMAND_LINE =
            List.of("--socket", "--tls", "--host", "--context", "--certificates", "--version");

    /** In a shell of the node, they would let a viewer read the node's files. */
    private static final List<String> FILES_OF_A_PROJECT = List.of("--file", "--env-file");

    /** The built-in group to which a plugin can add commands. */
    static final Entry OPEN_GROUP = DockerCommands.IMAGES;

    private final CommandLine root;
    private final Map<CommandSpec, ClientRole> roles = new IdentityHashMap<>();
    private final NodeConnection session;
    private final Set<String> given;
    private final boolean all;
    private final boolean inNode;

    private CommandTree(Surroundings surroundings, CommandContext context, List<String> words) {
        this.given = Set.copyOf(words);
        this.all = given.contains("--help") || given.contains("-h");
        GlobalOptions options = new GlobalOptions();
        this.session = new NodeConnection(surroundings, options);
        this.root = new CommandLine(options);
        root.getCommandSpec().versionProvider(VersionCommand::text);
        options.whenBare(() -> root.usage(root.getOut()));
        this.inNode = context.isInNode();
        options.runsInNode(inNode);
        if (inNode) {
            root.getCommandSpec().usageMessage().footer("", "'exit' or Ctrl-D leaves the shell.");
            withoutFlags(root.getCommandSpec(), FLAGS_OF_THE_COMMAND_LINE);
        }
        for (Entry entry : topLevel(entries(context), words)) {
            addTo(root, entry);
        }
    }

    public static CommandTree of(Surroundings surroundings, CommandContext context, String... words) {
        return new CommandTree(surroundings, context, List.of(words));
    }

    /** The built-in top-level entries, by their headings in the help. */
    static Map<String, List<Entry>> topics() {
        Map<String, List<Entry>> topics = new LinkedHashMap<>();
        topics.put("Overview", List.of(StatusCommand.ENTRY, ProblemCommands.GROUP, EventsCommand.ENTRY,
                Entry.command("dashboard", DashboardCommand::new)));
        topics.put("Applications",
                List.of(ServiceCommands.GROUP.with(ServiceForward.ENTRY), StackCommands.GROUP, RunCommand.ENTRY,
                        TaskCommands.GROUP.with(TaskWhy.ENTRY)));
        topics.put("Resources", List.of(NetworkCommands.GROUP, VolumeCommands.GROUP, PayloadCommands.SECRETS,
                PayloadCommands.CONFIGS, RegistryCommands.GROUP, DockerCommands.IMAGES));
        topics.put("Cluster", List.of(Entry.command("quickstart", QuickstartCommand::new), MachineCommands.NODES,
                MachineCommands.CLUSTER));
        topics.put("Access",
                List.of(ContextCommands.GROUP, LoginCommands.LOGIN, LoginCommands.ISSUERS, TeamCommands.GROUP,
                        PolicyCommands.GROUP, AuditCommand.ENTRY));
        topics.put("Plugins", List.of(PluginCommands.GROUP, ExecutorCommands.GROUP, StrategyCommands.GROUP));
        topics.put("Tools", List.of(DockerCommands.GROUP, Entry.command("shell", ShellCommand::new),
                Entry.command("completion", CompletionCommand::new),
                Entry.command("version", VersionCommand::new).callingNothing()));
        return topics;
    }

    /** All top-level entries that are available in this context. */
    public static List<Entry> entries(CommandContext context) {
        List<Entry> entries = new ArrayList<>();
        topics().values().forEach(entries::addAll);
        for (Entry more : context.more()) {
            if (entries.stream().noneMatch(entry -> entry.isIn(Set.of(more.name())))) {
                entries.add(more);
            } else if (more.name().equals(OPEN_GROUP.name())) {
                entries.replaceAll(entry -> entry.name().equals(more.name()) ? joined(entry, more) : entry);
            }
        }
        return entries;
    }

    private static Entry joined(Entry group, Entry added) {
        Entry all = group;
        for (Entry child : added.children()) {
            if (!group.hasChildIn(Set.of(child.name()))) {
                all = all.with(child);
            }
        }
        return all;
    }

    public CommandLine root() {
        return root;
    }

    NodeConnection session() {
        return session;
    }

    /** The lowest role that may run the command in a shell of the node; null if no role may. */
    public @Nullable ClientRole role(CommandSpec command) {
        return roles.get(command);
    }

    /** {@code help a b} is {@code a b --help}. */
    public static String[] withoutHelpCommand(String... words) {
        if (words.length == 0 || !words[0].equals("help")) {
            return words;
        }
        String[] turned = Arrays.copyOfRange(words, 1, words.length + 1);
        turned[words.length - 1] = "--help";
        return turned;
    }

    private List<Entry> topLevel(List<Entry> entries, List<String> words) {
        for (Entry entry : entries) {
            if (all && entry.isIn(Set.of(words.getFirst()))) {
                return List.of(entry);
            }
        }
        return chosen(entries);
    }

    private List<Entry> chosen(List<Entry> entries) {
        List<Entry> named = entries.stream().filter(entry -> entry.isIn(given)).toList();
        return all || named.isEmpty() ? entries : named;
    }

    private void addTo(CommandLine parent, Entry entry) {
        CommandLine line = entry.isGroup() ? group(entry) : command(entry, session);
        CommandSpec spec = line.getCommandSpec();
        spec.aliases(entry.aliases().toArray(String[]::new));
        parent.addSubcommand(entry.name(), line);
        if (spec.userObject() instanceof OfflineCommand) {
            withoutFlagsOfNodes(spec);
        }
        ClientRole role = inNode ? entry.role() : null; // the command line need not load the table of rights
        // The flags of a plugin's command open no file in a node, whatever their names.
        if (role == ClientRole.VIEWER && !"Commands/RunCommand".equals(entry.method())) {
            withoutFlags(spec, FILES_OF_A_PROJECT);
        }
        if (role != null) {
            roles.put(spec, role);
        } else if (inNode) {
            spec.usageMessage().hidden(true);
        }
        for (Entry child : chosen(entry.children())) {
            addTo(line, child);
        }
    }

    private static CommandLine command(Entry entry, NodeConnection session) {
        CommandLine line = new CommandLine(entry.build(session));
        if (!entry.description().isEmpty()) {
            line.getCommandSpec().name(entry.name()).usageMessage().description(entry.description());
        }
        return line;
    }

    /** Removes the inherited flags, such as --socket, from a command that calls no node. */
    private static void withoutFlagsOfNodes(CommandSpec command) {
        List.copyOf(command.options()).stream()
                .filter(option -> option.inherited() && !option.usageHelp())
                .forEach(command::remove);
    }

    private static void withoutFlags(CommandSpec command, List<String> names) {
        List.copyOf(command.options()).stream()
                .filter(option -> names.contains(option.longestName()))
                .forEach(command::remove);
    }

    private static CommandLine group(Entry entry) {
        GroupHelp help = new GroupHelp();
        CommandSpec spec = CommandSpec.wrapWithoutInspection(help);
        spec.usageMessage().description(entry.description()).synopsisSubcommandLabel("COMMAND");
        if (!entry.footer().isEmpty()) {
            spec.usageMessage().footer("", entry.footer());
        }
        CommandLine line = new CommandLine(spec);
        help.line = line;
        return line;
    }

    /** Prints the help of a group that is given without a subcommand. */
    private static final class GroupHelp implements Runnable {

        private @Nullable CommandLine line;

        @Override
        public void run() {
            CommandLine shown = line;
            if (shown != null) {
                shown.usage(shown.getOut());
            }
        }
    }
}
