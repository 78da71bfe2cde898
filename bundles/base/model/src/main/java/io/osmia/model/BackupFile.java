package io.osmia.model;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What all readers know of a backup of the cluster: it may be encrypted, and its content ends with the SHA-256 of the rest. */
public final class BackupFile {

    /** The scheduled backups, within a state directory. */
    public static final String FOLDER = "backups";

    /** Begins the name of a backup in that folder that is kept for a downgrade. The former version follows. */
    public static final String BEFORE_UPGRADE = "before-upgrade-from-";

    /** The identity that seals them while the managers are not locked. It lies beside the keys of the log. */
    public static final String KEY = "certificates/backup.key";

    public static final String KEY_ADVICE =
            "give the key file of age with --identity, or the unlock key from the time of the backup";

    private static final int SUM_BYTES = 32;

    private BackupFile() {}

    /** The keys that a user has for a file: the unlock key, and that of the state directory in which the file lies. */
    public static List<AgeKey> keys(Path file, Optional<byte[]> unlockKey) throws IOException {
        List<AgeKey> keys = new ArrayList<>(unlockKey.map(AgeKey::ofUnlockKey).stream().toList());
        Path beside = file.toAbsolutePath().resolve("../../" + KEY).normalize();
        if (Files.isReadable(beside)) {
            keys.addAll(AgeKey.identities(Files.readString(beside)));
        }
        return keys;
    }

    /** Reads the whole file, with little memory. */
    public static void verify(Path file, List<AgeKey> keys) throws IOException {
        MessageDigest sum = Sha256.newDigest();
        byte[] piece = new byte[1 << 16];
        try (InputStream in = AgeFile.open(file, keys)) {
            // The last bytes that were read stay at the start of the array, since they may be the checksum.
            in.readNBytes(piece, 0, SUM_BYTES);
            for (int read = 0; read >= 0; read = in.read(piece, SUM_BYTES, piece.length - SUM_BYTES)) {
                sum.update(piece, 0, read);
                System.arraycopy(piece, read, piece, 0, SUM_BYTES);
            }
        }
        if (!Arrays.equals(sum.digest(), Arrays.copyOf(piece, SUM_BYTES))) {
            throw new IOException("the backup is damaged or truncated: checksum mismatch");
        }
    }
}
