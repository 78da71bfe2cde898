package io.osmia.launcher;

import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.UsageException;
import io.osmia.model.BackupFile;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code osmia node leave}: removes the node of a state directory from its cluster. A running node does the work: this
 * command creates the file {@code leave} and stops the node, which then ends its tasks and deletes its identity.
 */
final class Leave {

    /** Longer than the node's own time limits for ending tasks and stopping. */
    private static final Duration STOP = Duration.ofSeconds(60);

    /** The certificates are deleted last: without them an interrupted removal could not be recognized. */
    private static final List<String> IDENTITY =
            List.of("worker", "raft", BackupFile.FOLDER, "state.json", "certificates");

    private static final String REQUEST = "leave";
    private static final String MANAGER = "OU=swarm-manager";

    private final Path stateDir;
    private final boolean force;
    private final PrintStream out;

    Leave(Path stateDir, boolean force, PrintStream out) {
        this.stateDir = stateDir;
        this.force = force;
        this.out = out;
    }

    void run() throws UsageException, IOException, InterruptedException {
        X509Certificate certificate = certificate();
        String id = id(certificate);
        if (!force && certificate.getSubjectX500Principal().getName().contains(MANAGER)) {
            throw new UsageException(
                    "node " + id + " is a manager; make it a worker first, with 'osmia node demote " + id
                            + "' at a manager. --force leaves anyway, and its cluster may lose its quorum. It deletes this"
                            + " manager's state and backups, which may be the last ones: copy " + stateDir + " first");
        }
        Optional<RunningNode> running = RunningNode.of(stateDir);
        if (running.isPresent()) {
            stop(running.get());
        } else if (force) {
            IDENTITY.forEach(this::remove);
            out.println("the node's tasks were not stopped: their processes and containers may still run");
        } else {
            throw new UsageException(
                    "no node runs on " + stateDir
                            + ", so its tasks cannot be stopped; start the node and repeat this command. --force"
                            + " removes its identity anyway, and leaves its tasks running");
        }
        out.println("node " + id + " has left its cluster; unless it was a clone, now run on a manager:");
        out.println("  osmia node rm --force " + id);
    }

    private void stop(RunningNode node) throws UsageException, IOException, InterruptedException {
        Path request = stateDir.resolve(REQUEST);
        if (!Files.exists(request)) {
            Files.createFile(request);
        }
        if (!node.stop(STOP)) {
            throw new UsageException(
                    "the node (pid " + node.process().pid() + ") was asked to leave and still runs after "
                            + STOP.toSeconds() + " s; look at its log. It leaves when it ends");
        }
        if (Files.exists(request)) {
            throw new UsageException("the node stopped before it had left; start it and repeat this command");
        }
    }

    private X509Certificate certificate() throws UsageException, IOException {
        Path file = CertificateFolder.of(stateDir).certificate();
        if (!Files.exists(file)) {
            throw new UsageException(
                    "there is no node in " + stateDir + " that could leave a cluster (no " + file + ")");
        }
        return CertificateFolder.of(stateDir).read();
    }

    private static String id(X509Certificate certificate) {
        return Stream.of(certificate.getSubjectX500Principal().getName().split(","))
                .filter(part -> part.startsWith("CN="))
                .map(part -> part.substring("CN=".length()))
                .findFirst()
                .orElse("without a name");
    }

    private void remove(String name) {
        Path path = stateDir.resolve(name);
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> all = Files.walk(path)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
