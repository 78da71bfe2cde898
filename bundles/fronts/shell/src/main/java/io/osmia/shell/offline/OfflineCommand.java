package io.osmia.shell.offline;

import io.osmia.client.connect.SocketPath;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.UsageErrors;
import io.osmia.shell.internal.service.progress.WaitOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * Commands that work on a state directory instead of a running node. These classes declare their arguments and help;
 * the start script passes the words to the launcher, which parses them here and does the work.
 */
public abstract sealed class OfflineCommand implements Callable<Integer> {

    @Command(name = "leave", description = "Make this machine's node leave its cluster. A manager must be demoted first.")
    public static final class Leave extends OfflineCommand {
        @Option(names = "--force", description = "Leave even if the node is a manager, or its tasks may still be running. Its state is deleted.")
        public boolean force;
    }

    @Command(name = "join", description = "Start the systemd service of this machine as a node of a cluster, and wait until it is ready.", footer = {
        "",
        "Run it as root. It can be repeated; without arguments it only starts and waits for a node that has joined."})
    public static final class Join extends OfflineCommand {

        @Parameters(paramLabel = "HOST:PORT", arity = "0..1", description = "A manager of the cluster.")
        public String address = "";

        @Option(names = "--token-file", paramLabel = "FILE", description = "File with the join token; - for standard input. Default: OSMIA_JOIN_TOKEN.")
        public String tokenFile = "";

        @Option(names = "--init", description = "Initialize a new cluster instead.")
        public boolean init;

        @Option(names = "--executor", paramLabel = "docker|podman", description = "The engine of a machine that has both. Default: docker.")
        public String executor = "";

        @Option(names = "--timeout", paramLabel = "TIME", description = "How long to wait for the manager and the node. Default: 2m.")
        public Duration timeout = Duration.ofMinutes(2);
    }

    @Command(name = "doctor", description = "Report what this machine lacks or blocks for a node, and how to fix it.", footer = {
        "", "Exits with 1 when it finds a problem. Run it as the node's user, on the node's machine."})
    public static final class Doctor extends OfflineCommand {

        @Option(names = "--wireguard", description = "Check the port of WireGuard, even before the node uses it.")
        public boolean wireGuard;

        @Option(names = "--worker", description = "Skip the checks of manager ports, even before the node has joined.")
        public boolean worker;

        @Option(names = "--format", paramLabel = "text|json", description = "With json, print a list of the findings.")
        public Format format = Format.text;

        public enum Format {
            text, json
        }
    }

    @Command(name = "report", description = "Write versions, settings, problems, log and threads of this machine's node to a file.", footer = {
        "",
        "The file contains no keys, tokens, secrets or environment variables, and no leader is needed. Run it as the node's user."})
    public static final class Report extends OfflineCommand {

        @Parameters(paramLabel = "FILE", description = "The report file to create.")
        public String file = "";
    }

    @Command(name = "log-level", description = "Change the log level of this machine's node until it stops.")
    public static final class LogLevel extends OfflineCommand {

        @Parameters(paramLabel = "LEVEL", description = "error, warn, info or debug.")
        public String level = "";
    }

    @Command(name = "restore", description = "Initialize a cluster of one manager from a backup, with the same ID, objects, root CA and tokens.", footer = {
        "", "The state directory must hold no node yet; 'osmia node --state-dir DIR' starts it afterwards.",
        "While managers of the cluster still run, restore only with --rehearsal, on another machine."})
    public static final class Restore extends OfflineCommand {
        @Parameters(paramLabel = "FILE", arity = "0..1", description = "A file from 'osmia cluster backup'.")
        public String file = "";

        @Option(names = "--restic", paramLabel = "FILE", description = "Fetch the newest backup from the repository that this file of restic's environment variables names.")
        public String restic = "";

        @Option(names = "--from", paramLabel = "ID", description = "With --restic: the origin of the backup, or the ID of its snapshot.")
        public String from = "";

        @Option(names = "--rehearsal", description = "Test the restore: the cluster reads backups, but writes none, sends no alerts and orders no certificates.")
        public boolean rehearsal;

        @Option(names = "--identity", paramLabel = "FILE", description = "age identity file that decrypts the backup.")
        public String identity = "";

        @Option(names = "--unlock-key", paramLabel = "KEY|@FILE", description = "Unlock key for an encrypted backup or locked certificates; safer in OSMIA_UNLOCK_KEY.")
        public @Nullable String unlockKey;
    }

    @Command(name = "recover", description = "Repair a stopped manager after a full disk, or show what it would keep as the only manager.", footer = {
        "", "'osmia node --state-dir DIR --force-new-cluster' makes it the only manager."})
    public static final class Recover extends OfflineCommand {
        @Option(names = "--dry-run", description = "Dry run: show what the node would keep and lose as the only manager.")
        public boolean dryRun;

        @Option(names = "--unlock-key", paramLabel = "KEY|@FILE", description = "Unlock key of a locked manager; safer in OSMIA_UNLOCK_KEY.")
        public @Nullable String unlockKey;
    }

    @Option(names = {"-d",
        "--state-dir"}, paramLabel = "DIR", description = "The node's state directory. Default: as for 'osmia node'.")
    public @Nullable String stateDir;

    /**
     * @param words the two words of the command, and its arguments
     * @throws IllegalArgumentException with a message for the user
     */
    public static OfflineCommand parse(List<String> words) {
        OfflineCommand command = switch (String.join(" ", words.stream().limit(2).toList())) {
            case "node join" -> new Join();
            case "node leave" -> new Leave();
            case "node doctor" -> new Doctor();
            case "node report" -> new Report();
            case "node log-level" -> new LogLevel();
            case "cluster restore" -> new Restore();
            case "cluster recover" -> new Recover();
            default -> throw new IllegalArgumentException("is no command");
        };
        try {
            new CommandLine(command).registerConverter(Duration.class, new WaitOptions.Time()).setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(words.stream().skip(2).toArray(String[]::new));
        } catch (ParameterException e) {
            throw new IllegalArgumentException(UsageErrors.text(e), e);
        }
        return command;
    }

    @Override
    public Integer call() {
        throw Failure.usage("this command works without a node; write it without flags before it, "
                + "such as 'osmia node leave --state-dir DIR'");
    }

    /** The state directory of quickstart, if this command asks a running node and other commands would reach that one. */
    public Optional<Path> quickstartDir(Map<String, String> environment) {
        Path dir = SocketPath.state(environment, SocketPath.QUICKSTART);
        boolean asksNode = this instanceof Report || this instanceof LogLevel;
        return asksNode && SocketPath.chosen(null, environment).startsWith(dir) ? Optional.of(dir) : Optional.empty();
    }
}
