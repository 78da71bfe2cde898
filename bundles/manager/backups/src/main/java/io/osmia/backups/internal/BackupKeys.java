package io.osmia.backups.internal;

import io.osmia.model.AgeFile;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.model.Sha256;
import io.osmia.os.DurableFiles;
import io.osmia.roles.Credentials;
import io.osmia.settings.BackupSettings;
import io.osmia.wire.osmia.StoredBackup;
import io.osmia.wire.swarmkit.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The keys of a manager's backups. Its own key is as safe as that of its log: it comes from the unlock key, or lies in the state
 * directory.
 */
record BackupKeys(Path file, Cluster cluster) {

    private Optional<byte[]> unlockKey() {
        return cluster.getUnlockKeysList().stream().filter(key -> key.getSubsystem().equals(Credentials.MANAGER_NAME))
                .findFirst().map(key -> key.getKey().toByteArray());
    }

    /** Changes with the keys that administrators have. */
    String fingerprint() {
        MessageDigest sum = Sha256.newDigest();
        unlockKey().ifPresent(sum::update);
        String recipients = cluster.getSpec().getAnnotations().getLabelsOrDefault(BackupSettings.AGE, "");
        return HexFormat.of().formatHex(sum.digest(recipients.getBytes(UTF_8)), 0, 4);
    }

    /** Creates the key file if it is needed. */
    AgeKey own() throws IOException {
        if (unlockKey().isPresent()) {
            return AgeKey.ofUnlockKey(unlockKey().get());
        }
        if (Files.notExists(file)) {
            DurableFiles.write(file, AgeKey.newIdentity().identityText() + "\n", BackupFolder.OWNER_ONLY);
        }
        return stored();
    }

    private AgeKey stored() throws IOException {
        try {
            return AgeKey.identities(Files.readString(file)).getFirst();
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged; remove it, and the manager makes a new key", e);
        }
    }

    /** Writes a backup that this manager and the administrators can open. */
    void write(BackupFolder folder, String name, BackupFolder.Content clear) throws IOException {
        AgeKey own = own();
        List<AgeKey> recipients = new ArrayList<>(BackupSettings.of(cluster.getSpec()).recipients());
        recipients.add(own.toRecipient());
        folder.write(name, own, out -> {
            try (OutputStream sealed = AgeFile.encrypting(out, recipients)) {
                clear.writeTo(sealed);
            }
        });
    }

    /** After the managers were locked, the key file must go. Its backups are sealed again first, unless they are unreadable anyway. */
    void lock(BackupFolder folder) throws IOException {
        if (unlockKey().isEmpty() || Files.notExists(file)) {
            return;
        }
        List<AgeKey> former = List.of(stored());
        for (StoredBackup backup : Stream.concat(folder.list().stream(), folder.keptForDowngrades()).toList()) {
            Path path = Path.of(backup.getPath());
            if (verified(backup, former).equals(backup)) {
                try (InputStream clear = AgeFile.open(path, former)) {
                    write(folder, String.valueOf(path.getFileName()), clear::transferTo);
                }
            }
        }
        DurableFiles.delete(file);
    }

    /** The backup with the result of reading it; unchanged if it is whole. */
    static StoredBackup verified(StoredBackup backup, List<AgeKey> keys) {
        try {
            BackupFile.verify(Path.of(backup.getPath()), keys);
            return backup;
        } catch (AgeFile.WrongKeyException e) {
            return backup.toBuilder().setUnchecked(true).build();
        } catch (IOException e) {
            return backup.toBuilder().setError(String.valueOf(e.getMessage())).build();
        }
    }
}
