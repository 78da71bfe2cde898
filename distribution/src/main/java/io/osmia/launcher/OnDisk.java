package io.osmia.launcher;

import io.osmia.ca.CaException;
import io.osmia.embed.flags.UsageException;
import io.osmia.model.UnlockKey;
import io.osmia.raft.StateException;
import io.osmia.settings.node.NodeSetting;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.shell.offline.OfflineCommand;
import io.osmia.text.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Entry point of the commands that work on a state directory directly, without a running node. */
public final class OnDisk {

    private static final int REFUSED = 1;

    private OnDisk() {}

    /**
     * @param args the two words of the command and its arguments
     */
    public static void main(String[] args) {
        System.exit(run(List.of(args), System.getenv(), System.out, System.err));
    }

    static int run(List<String> args, Map<String, String> env, PrintStream out, PrintStream err) {
        String name = "osmia " + String.join(" ", args.subList(0, Math.min(2, args.size())));
        try {
            return run(parse(name, args), env, out);
        } catch (UsageException e) {
            Terminal.error(err, name + ": " + e.getMessage());
        } catch (StateException | CaException | IOException | UncheckedIOException e) {
            Terminal.error(err, name + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return REFUSED;
    }

    private static OfflineCommand parse(String name, List<String> args) throws UsageException {
        try {
            return OfflineCommand.parse(args);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage() + " (see '" + name + " --help')");
        }
    }

    /** Returns the exit code. */
    private static int run(OfflineCommand command, Map<String, String> env, PrintStream out)
            throws UsageException, IOException, InterruptedException {
        Path stateDir = stateDir(command, env);
        Path home = Path.of(System.getProperty("osmia.home", "."));
        switch (command) {
            case OfflineCommand.Join join -> out.println(new Join(join, stateDir).run(env));
            case OfflineCommand.Leave leave -> new Leave(stateDir, leave.force, out).run();
            case OfflineCommand.Recover recover ->
                new Recover(stateDir, unlockKey(recover.unlockKey, env), out).run(recover.dryRun);
            case OfflineCommand.Restore restore ->
                new Restore(stateDir, restore, unlockKey(restore.unlockKey, env), out)
                        .run();
            case OfflineCommand.Report report -> new Report(home, stateDir).write(Path.of(report.file), out);
            case OfflineCommand.LogLevel change when !NodeDiagnosis.LEVELS.contains(change.level) ->
                throw new UsageException(
                        "'" + change.level + "' is not a log level; valid levels: "
                                + String.join(", ", NodeDiagnosis.LEVELS));
            case OfflineCommand.LogLevel change -> out.println(NodeDiagnosis.ask(stateDir, change.level));
            case OfflineCommand.Doctor doctor -> {
                return new Doctor(home, stateDir, out).run(doctor) ? 0 : REFUSED;
            }
        }
        return 0;
    }

    static Path stateDir(OfflineCommand command, Map<String, String> env) throws UsageException {
        NodeCommandLine line = asForNode(NodeSetting.STATE_DIR, command.stateDir, env);
        Path ofNode = line.stateDir(env, System.getProperty("user.name"), System.getProperty("user.home"));
        return line.values().containsKey(NodeSetting.STATE_DIR) ? ofNode : command.quickstartDir(env).orElse(ofNode);
    }

    private static Optional<byte[]> unlockKey(@Nullable String given, Map<String, String> env) throws UsageException {
        return Optional.ofNullable(asForNode(NodeSetting.UNLOCK_KEY, given, env).values().get(NodeSetting.UNLOCK_KEY))
                .map(UnlockKey::parse);
    }

    /** Completes and checks one value as {@code osmia node} does. Other secrets in the environment are left alone. */
    private static NodeCommandLine asForNode(NodeSetting setting, @Nullable String given, Map<String, String> env)
            throws UsageException {
        return new NodeCommandLine(false, given == null ? Map.of() : Map.of(setting, given))
                .complete(Map.of(setting.variable(), env.getOrDefault(setting.variable(), "")), false);
    }
}
