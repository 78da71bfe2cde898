package io.osmia.shell.internal.cluster;

import io.osmia.model.AgeFile;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.model.UnlockKey;
import io.osmia.settings.BackupSettings;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.OwnerOnlyFile;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.wire.osmia.BackupChunk;
import io.osmia.wire.osmia.BackupRequest;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Write the whole state of the cluster to a file, or manage the scheduled backups.", footer = {
    "",
    "'ls' lists the backups on the managers, 'now' creates one, and 'verify' checks them, or the file BACKUP.",
    "Write a file with one of these names as ./NAME.",
    "The file has the cluster's root key and all secrets. It is encrypted to the keys of 'cluster update --backup-age' and to the unlock key."})
final class ClusterBackup extends SessionCommand {

    @Parameters(index = "0", paramLabel = "FILE|ls|now|verify", description = "The file to write; only its owner may read it (mode 0600). - is standard output.")
    private Path file = Path.of("");

    @Parameters(index = "1", arity = "0..1", paramLabel = "BACKUP", description = "The file to verify; this needs no cluster.")
    private @Nullable Path verified;

    @Option(names = "--age", paramLabel = "KEY", split = ",", description = "Encrypt the file to this public key of age, in place of the cluster's keys. Repeatable.")
    private List<String> recipients = new ArrayList<>();

    @Option(names = "--plain", description = "Do not encrypt the file.")
    private boolean plain;

    @Option(names = "--identity", paramLabel = "FILE", description = "age identity file that decrypts BACKUP. Default: OSMIA_UNLOCK_KEY.")
    private @Nullable Path identity;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    ClusterBackup(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException {
        String word = file.toString();
        if (verified == null ? identity != null : !word.equals("verify")) {
            throw Failure.usage("only 'osmia cluster backup verify BACKUP' takes a second argument or --identity");
        }
        if ((force || plain || !recipients.isEmpty()) && Set.of("ls", "now", "verify").contains(word)) {
            throw Failure.usage("--age, --plain and --force only apply when you write a backup to a file, such as ./"
                    + word
                    + "; to encrypt the backups that the managers keep, use 'osmia cluster update --backup-age'");
        }
        switch (word) {
            case "ls" -> new ScheduledBackups(session).list(output);
            case "now" -> new ScheduledBackups(session).write(output);
            case "verify" -> verify();
            case "-" -> print(recipients());
            default -> download(recipients());
        }
    }

    /** Empty for a file in clear. */
    private List<AgeKey> recipients() {
        if (plain && !recipients.isEmpty()) {
            throw Failure.usage("give either --age or --plain");
        }
        if (plain || !recipients.isEmpty()) {
            return Failure.parsing(() -> recipients.stream().map(AgeKey::recipient).toList());
        }
        ClusterSpec spec = session.client().linearizable().clusters().get(Clusters.NAME).getSpec();
        List<AgeKey> keys = new ArrayList<>(Failure.parsing(() -> BackupSettings.of(spec)).recipients());
        if (spec.getEncryptionConfig().getAutoLockManagers()) {
            Clusters.unlockKey(session)
                    .ifPresent(key -> keys.add(AgeKey.ofUnlockKey(UnlockKey.parse(key)).toRecipient()));
        }
        if (keys.isEmpty()) {
            throw Failure
                    .refused("a backup contains all secrets, and the cluster has no key to encrypt it; give --age with"
                            + " a public key of age-keygen, or --plain to write it unencrypted");
        }
        return keys;
    }

    private void print(List<AgeKey> keys) throws IOException {
        if (AtTerminal.is(session.out())) {
            throw Failure.usage("a backup is not written to a terminal; give a FILE, or a pipe");
        }
        write(session.out(), keys);
        if (session.out().checkError()) {
            throw Failure.refused("cannot write the whole backup to standard output");
        }
    }

    private void verify() {
        if (verified == null) {
            new ScheduledBackups(session).verify(output);
            return;
        }
        try {
            BackupFile.verify(verified, keys(verified));
            session.out().println(verified + ": whole");
        } catch (AgeFile.WrongKeyException e) {
            throw Failure.refused(verified + ": " + e.getMessage() + "; " + BackupFile.KEY_ADVICE);
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(verified, e));
        }
    }

    private List<AgeKey> keys(Path backup) {
        try {
            return identity != null ? AgeKey.identities(TextFile.text(identity))
                    : BackupFile.keys(backup,
                            Optional.ofNullable(session.surroundings().environment().get("OSMIA_UNLOCK_KEY"))
                                    .map(UnlockKey::parse));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(Objects.requireNonNullElse(identity, BackupFile.KEY), e));
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        }
    }

    private void download(List<AgeKey> keys) {
        Path target = file.toAbsolutePath().normalize();
        if (target.startsWith("/dev/stdout") || (Files.exists(target) && !Files.isRegularFile(target))) {
            throw Failure.refused(file + " is not a regular file; give a file, or - for standard output");
        }
        if (Files.exists(target) && !force) {
            throw Failure.refused(file + " already exists; give another name, or --force to replace it");
        }
        Path folder = target.getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw Failure.refused("there is no folder " + folder + " to write " + file + " into");
        }
        try {
            OwnerOnlyFile.write(target, out -> write(out, keys));
            session.out().println(file + ": " + Files.size(target) + " bytes");
        } catch (IOException e) {
            throw Failure.refused("cannot write " + file + ": " + e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    private void write(OutputStream target, List<AgeKey> keys) throws IOException {
        Iterator<BackupChunk> chunks = session.backups().backup(BackupRequest.getDefaultInstance());
        if (!chunks.hasNext()) {
            throw Failure.refused("the manager sent an empty backup; see its log"
                    + " (under systemd: 'journalctl -u osmia')");
        }
        OutputStream out = keys.isEmpty() ? target : AgeFile.encrypting(target, keys);
        while (chunks.hasNext()) {
            chunks.next().getData().writeTo(out);
        }
        if (!keys.isEmpty()) {
            out.close(); // only after the last chunk, so that age notices a backup that has broken off
        }
    }
}
