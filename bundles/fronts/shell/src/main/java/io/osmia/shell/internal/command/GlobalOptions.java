package io.osmia.shell.internal.command;

import io.osmia.client.connect.ManagerAddress;
import io.osmia.client.connect.SocketPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command, with the flags that every command inherits. */
@Command(name = "osmia", description = "Keeps services running on a set of machines.", synopsisSubcommandLabel = "COMMAND", footer = {
    "", "Start a node with 'osmia node --state-dir DIR'; see 'osmia node --help'.",
    "New here? Try 'osmia quickstart'."})
public final class GlobalOptions implements Runnable {

    public static final String HOST_VARIABLE = "OSMIA_HOST";
    private static final Set<String> FLAGS_WITH_VALUES =
            Set.of("-s", "--socket", "--host", "--context", "--certificates");

    private @Nullable Path socket;
    boolean inNode;
    boolean forThinClient;
    private boolean discovered;
    private boolean noResolve;
    private boolean noTrunc;
    private boolean tls;
    private @Nullable String host;
    private @Nullable String context;

    /** Read once, so that {@code context use} in another terminal does not redirect a running command. */
    private @Nullable String current;
    private @Nullable Path certificates;
    private boolean linearizable;
    private @Nullable Runnable whenBare;

    @Option(names = {"-s",
        "--socket"}, paramLabel = "PATH", scope = ScopeType.INHERIT, order = 100, description = "Control socket of the node. Default: SWARM_SOCKET, else that of the node that runs here: "
                + "in the usual state directory, by quickstart, or at /var/run/swarmd.sock.")
    void setSocket(@Nullable Path socket) {
        if (socket != null) {
            this.socket = socket;
        }
    }

    @Option(names = {"-n",
        "--no-resolve"}, scope = ScopeType.INHERIT, order = 101, preprocessor = TailFlag.class, description = "Show ids instead of names.")
    void setNoResolve(boolean noResolve) {
        this.noResolve |= noResolve;
    }

    @Option(names = "--no-trunc", scope = ScopeType.INHERIT, order = 101, description = "Do not truncate IDs, texts or columns.")
    void setNoTrunc(boolean noTrunc) {
        this.noTrunc |= noTrunc;
    }

    @Option(names = "--tls", scope = ScopeType.INHERIT, order = 102, description = "Always use TLS. By default, TLS is used only if the server does not accept plaintext.")
    void setTls(boolean tls) {
        this.tls |= tls;
    }

    @Option(names = "--host", paramLabel = "HOST:PORT", scope = ScopeType.INHERIT, order = 103, preprocessor = HostEntry.class, description = "A manager's remote API, which needs --certificates, or ssh://USER@MACHINE; several with commas. Default: OSMIA_HOST.")
    void setHost(@Nullable String host) {
        if (host != null) {
            this.host = host;
        }
    }

    /** Not inherited, because the command of a plugin may have a flag of this name. */
    @Option(names = "--context", paramLabel = "NAME", order = 103, description = "The context (saved cluster) to use; put it before the command. Default: OSMIA_CONTEXT, else that of 'osmia context use'.")
    void setContext(@Nullable String context) {
        this.context = context;
    }

    @Option(names = "--certificates", paramLabel = "DIR", scope = ScopeType.INHERIT, order = 104, description = "Folder with your certificate: made by 'osmia cluster certificate', which lists the managers, or 'certificates' of a manager, with --host. Default: OSMIA_CERTIFICATES.")
    void setCertificates(@Nullable Path certificates) {
        if (certificates != null) {
            this.certificates = certificates;
        }
    }

    @Option(names = "--linearizable", scope = ScopeType.INHERIT, order = 105, description = "Use linearizable reads: see every acknowledged write, even on a manager that is not the leader.")
    void setLinearizable(boolean linearizable) {
        this.linearizable |= linearizable;
    }

    @Option(names = {"-h",
        "--help"}, usageHelp = true, scope = ScopeType.INHERIT, order = 106, description = "Show this help.")
    void setHelp(boolean help) {
        // picocli handles this flag itself
    }

    @Option(names = {"-V",
        "--version"}, versionHelp = true, order = 107, description = "Print the version of this command.")
    void setVersion(boolean version) {
        // picocli handles this flag itself
    }

    /** The index of the first word after the global flags; past the last word if there is none. */
    public static int commandIndex(String... words) {
        int index = 0;
        while (index < words.length && words[index].startsWith("-")) {
            index += FLAGS_WITH_VALUES.contains(words[index]) ? 2 : 1;
        }
        return index;
    }

    public void runsInNode(boolean inNode) {
        this.inNode = inNode;
    }

    public void whenBare(Runnable action) {
        this.whenBare = action;
    }

    @Override
    public void run() {
        if (whenBare != null) {
            whenBare.run();
        }
    }

    /** Takes the socket that a thin client has chosen. */
    public void chosenByClient(Path chosen, boolean wasDiscovered) {
        forThinClient = true;
        socket = chosen;
        discovered = wasDiscovered;
    }

    /** A copy of these options with another socket. */
    GlobalOptions at(Path other) {
        GlobalOptions copy = new GlobalOptions();
        copy.socket = other;
        copy.noResolve = noResolve;
        copy.noTrunc = noTrunc;
        copy.tls = tls;
        copy.linearizable = linearizable;
        return copy;
    }

    static GlobalOptions forContext(String name) {
        GlobalOptions options = new GlobalOptions();
        options.context = name;
        return options;
    }

    /** The name of the selected context. Other flags and variables win over the current one. */
    Optional<String> context(Map<String, String> environment) {
        if (context != null) {
            return ContextFiles.named(context);
        }
        boolean isAddressed = inNode || certificates != null || managers(environment) != null
                || SocketPath.named(socket, environment).isPresent();
        if (!isAddressed && current == null) {
            current = new ContextFiles(environment).current().orElse(null);
        }
        return isAddressed ? Optional.empty() : Optional.ofNullable(current);
    }

    Optional<Path> certificates() {
        return Optional.ofNullable(certificates);
    }

    /** The address of the manager that the flags and the environment select. */
    ManagerAddress place(Map<String, String> environment) {
        if (context != null && (host != null || socket != null || certificates != null)) {
            throw Failure.usage("give --context without --host, --socket and --certificates");
        }
        Optional<String> saved = context(environment);
        if (saved.isPresent()) {
            return new ContextFiles(environment).get(saved.get()).address();
        }
        String managers = managers(environment);
        if (managers == null && certificates != null) {
            if (socket == null && Files.exists(certificates.resolve("managers"))) {
                return ManagerAddress.Remote.listedIn(certificates);
            }
            throw Failure
                    .usage("--certificates is for a manager's remote API; name the manager with --host HOST:PORT");
        }
        if (managers == null) {
            return new ManagerAddress.Socket(SocketPath.chosen(socket, environment), tls);
        }
        if (socket != null) {
            throw Failure.usage("give either --host, for a remote manager, or --socket, for a node on this machine");
        }
        if (NamedContext.isSsh(managers)) {
            if (certificates != null) {
                throw Failure.usage("--certificates does not apply to an ssh:// host; leave it out");
            }
            return new ManagerAddress.Remote(managers, Path.of(""));
        }
        String folder = environment.getOrDefault("OSMIA_CERTIFICATES", "");
        if (certificates == null && folder.isEmpty()) {
            throw Failure
                    .usage((host == null ? "OSMIA_HOST needs OSMIA_CERTIFICATES" : "--host needs --certificates DIR")
                            + ", a folder that 'osmia cluster certificate' has made, or the folder"
                            + " 'certificates' of a manager's state directory");
        }
        return new ManagerAddress.Remote(managers, certificates == null ? Path.of(folder) : certificates);
    }

    /** Each flag wins over the variable. */
    private @Nullable String managers(Map<String, String> environment) {
        String variable = environment.getOrDefault(HOST_VARIABLE, "");
        return host != null || socket != null || context != null || variable.isBlank() ? host : variable;
    }

    /** The socket if it was discovered outside the default state directory; empty if the user named an address. */
    Optional<Path> found(Map<String, String> environment) {
        if (discovered) {
            return Optional.ofNullable(socket);
        }
        return managers(environment) == null && context(environment).isEmpty() ? SocketPath.found(socket, environment)
                : Optional.empty();
    }

    @Nullable
    Path socket() {
        return socket;
    }

    boolean noResolve() {
        return noResolve;
    }

    boolean noTrunc() {
        return noTrunc;
    }

    boolean linearizable() {
        return linearizable;
    }
}
