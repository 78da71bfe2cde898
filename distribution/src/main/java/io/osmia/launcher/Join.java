package io.osmia.launcher;

import io.osmia.ca.root.JoinToken;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.FlagRules;
import io.osmia.embed.flags.UsageException;
import io.osmia.model.Sha256;
import io.osmia.os.DurableFiles;
import io.osmia.settings.node.NodeSetting;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.shell.offline.OfflineCommand;
import io.osmia.text.FileErrors;
import io.osmia.text.HostPort;
import io.osmia.text.Terminal;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** {@code osmia node join}: gives the systemd service its first start, and waits for the node. */
final class Join {

    private static final Path STATE_DIR = Path.of("/var/lib/osmia");
    private static final EnvironmentFile FLAGS = new EnvironmentFile(Path.of("/etc/default/osmia"));
    /** Both are in memory. The node gets only the path, since a process keeps its environment until it ends. */
    private static final EnvironmentFile SECRETS = new EnvironmentFile(Path.of("/run/osmia.env"));
    private static final Path TOKEN = Path.of("/run/osmia.token");
    private static final Duration POLL = Duration.ofMillis(500);

    private final OfflineCommand.Join command;
    private final CertificateFolder certificates;
    private final SystemdUnit unit = new SystemdUnit();
    private final long start = System.nanoTime();

    Join(OfflineCommand.Join command, Path stateDir) throws UsageException {
        if (!stateDir.equals(STATE_DIR) || !Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw new UsageException("this starts the systemd service with its state in " + STATE_DIR
                    + ", so it needs root and systemd; elsewhere use 'osmia node --join-addr'");
        }
        this.command = command;
        this.certificates = CertificateFolder.of(stateDir);
    }

    /** Returns the result for the user. */
    String run(Map<String, String> env) throws UsageException, IOException, InterruptedException {
        boolean joins = !command.address.isEmpty();
        boolean needsAddress = !command.tokenFile.isEmpty() || (!command.init && !certificates.holdsNode());
        if ((joins && command.init) || (!joins && needsAddress)) {
            throw new UsageException("give either the HOST:PORT of a manager, with a token, or --init");
        }
        if (certificates.holdsNode()) {
            if (joins) {
                requireSameCluster(token(env));
            } else if (command.init && FLAGS.get("OSMIA_FLAGS").contains("--join-addr")) {
                throw new UsageException(
                        "this node has joined a cluster; nothing was changed. 'osmia node leave' leaves that cluster");
            }
            unit.start();
            awaitReady();
            return "the node had joined, and is ready";
        }
        // A signal must not leave the token behind either.
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("osmia-join").unstarted(this::cleanUp));
        if (joins) {
            prepareJoin(token(env));
        }
        String others = FLAGS.get("OSMIA_FLAGS").replaceAll("\\s*--join-addr[=\\s]\\s*\\S+", "");
        if (!command.executor.isEmpty()) {
            FlagRules.check(NodeSetting.EXECUTOR, command.executor);
            others = others.replaceAll("\\s*--executor[=\\s]\\s*\\S+", "") + " --executor " + command.executor;
        }
        FLAGS.set("OSMIA_FLAGS", (others + (joins ? " --join-addr " + command.address : "")).strip());
        unit.enableAndRestart();
        awaitReady();
        return joins ? "the node has joined, and is ready" : "the node has initialized a cluster, and is ready";
    }

    private JoinToken token(Map<String, String> env) throws UsageException {
        if (command.tokenFile.equals("-")) {
            try {
                return JoinToken.parse(TextFile.text(System.in, SecretFlags.LARGEST_KIB));
            } catch (IOException e) {
                throw new UsageException(FileErrors.text("standard input", e));
            }
        }
        Map<NodeSetting, String> secrets = new EnumMap<>(NodeSetting.class);
        if (!command.tokenFile.isEmpty()) {
            secrets.put(NodeSetting.JOIN_TOKEN, "@" + command.tokenFile);
        }
        SecretFlags.complete(secrets, env);
        return JoinToken
                .parse(Optional.ofNullable(secrets.get(NodeSetting.JOIN_TOKEN)).orElseThrow(() -> new UsageException(
                        "give the token from 'osmia cluster join-token --quiet worker' with --token-file, or in OSMIA_JOIN_TOKEN")));
    }

    private void requireSameCluster(JoinToken token) throws UsageException, IOException {
        byte[] root = Files.readAllBytes(certificates.folder().resolve("swarm-root-ca.crt"));
        if (!token.rootDigest().equals(HexFormat.of().formatHex(Sha256.of(root)))) {
            throw new UsageException(
                    STATE_DIR + " has the state of another cluster, or the token is older than the cluster's root;"
                            + " nothing was changed. 'osmia node leave --force' deletes that state");
        }
    }

    private void prepareJoin(JoinToken token) throws UsageException, IOException, InterruptedException {
        FlagRules.check(NodeSetting.JOIN_ADDR, command.address);
        awaitManager(HostPort.parse(command.address));
        DurableFiles.write(TOKEN, token.toString(), EnvironmentFile.OWNER_ONLY);
        SECRETS.set(NodeSetting.JOIN_TOKEN.variable(), "@" + TOKEN);
    }

    /** With cloud-init, the manager may be booting too. */
    private void awaitManager(HostPort manager) throws UsageException, InterruptedException {
        while (true) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(manager.host(), manager.port()), 5_000);
                return;
            } catch (IOException e) {
                if (isLate()) {
                    throw new UsageException("no manager answers at " + manager + " (" + e.getMessage()
                            + "); check the address, and open that TCP port in the firewalls");
                }
                Thread.sleep(POLL);
            }
        }
    }

    private void awaitReady() throws UsageException, IOException, InterruptedException {
        while (!isReady()) {
            boolean hasFailed = unit.hasFailed();
            if (hasFailed || isLate()) {
                throw new UsageException(
                        (hasFailed ? "the node has exited: " : lateness()) + unit.lastMessages()
                                + " ('journalctl -u osmia' and 'osmia node doctor' show details)");
            }
            Thread.sleep(POLL);
        }
    }

    /** A manager counts as a worker until it is in the Raft group. */
    private boolean isReady() throws InterruptedException {
        try {
            String state = NodeDiagnosis.ask(STATE_DIR, "phase");
            return state.matches(certificates.holdsWorker() ? "READY .*" : "READY (MANAGER|LEADER)");
        } catch (IOException starting) {
            return false;
        }
    }

    private String lateness() throws IOException {
        return !command.address.isEmpty() && certificates.holdsNode() && !certificates.holdsWorker()
                ? "the manager is not in the Raft group, and keeps trying; the others have to reach its TCP ports 4242 and 4243. Its log: "
                : "the node is not ready in time: ";
    }

    private boolean isLate() {
        return Duration.ofNanos(System.nanoTime() - start).compareTo(command.timeout) > 0;
    }

    /** A node without a certificate would restart for ever. */
    private void cleanUp() {
        try {
            SECRETS.set(NodeSetting.JOIN_TOKEN.variable(), "");
            Files.deleteIfExists(TOKEN);
            if (!certificates.holdsNode()) {
                unit.disableAndStop();
            }
        } catch (IOException e) {
            Terminal.error(System.err, "osmia node join: " + e.getMessage());
        }
    }
}
