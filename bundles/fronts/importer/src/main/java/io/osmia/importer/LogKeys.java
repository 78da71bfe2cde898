package io.osmia.importer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.swarmkit.MaybeEncryptedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The keys that encrypt a manager's log and snapshots: one, or two during a rotation. */
final class LogKeys {

    /** The keys are PEM headers of the node's private key. */
    private static final Pattern HEADER = Pattern.compile("^raft-dek(?:-pending)?: *(\\S*)", Pattern.MULTILINE);

    private final Path file;
    private final List<byte[]> keys;

    private LogKeys(Path file, List<byte[]> keys) {
        this.file = file;
        this.keys = keys;
    }

    /** Reads the keys from the node's key file; the unlock key decrypts them if the swarm is locked. */
    static LogKeys read(Path file, byte @Nullable [] unlockKey) throws IOException {
        if (Files.notExists(file)) {
            throw new UnreadableSwarmException(file + " is missing; give a complete copy of the state directory of a"
                    + " manager, which Docker has in /var/lib/docker/swarm");
        }
        String pem = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (!pem.contains("-----END ")) {
            throw damaged(file);
        }
        List<byte[]> keys = new ArrayList<>();
        for (Matcher header = HEADER.matcher(pem); header.find();) {
            keys.add(key(file, header.group(1), unlockKey));
        }
        if (keys.isEmpty()) {
            throw new UnreadableSwarmException(file + " has no key for a raft log, so it belongs to a worker;"
                    + " copy the directory of a manager");
        }
        return new LogKeys(file, keys);
    }

    private static byte[] key(Path file, String header, byte @Nullable [] unlockKey) throws UnreadableSwarmException {
        MaybeEncryptedRecord record;
        try {
            record = MaybeEncryptedRecord.parseFrom(Base64.getDecoder().decode(header));
        } catch (IllegalArgumentException | InvalidProtocolBufferException malformed) {
            throw damaged(file);
        }
        byte[] key = record.getAlgorithm() == MaybeEncryptedRecord.Algorithm.NONE
                ? record.getData().toByteArray()
                : unlock(file, record, unlockKey);
        if (key.length != Ciphers.KEY_BYTES) {
            throw damaged(file);
        }
        return key;
    }

    private static byte[] unlock(Path file, MaybeEncryptedRecord record, byte @Nullable [] unlockKey)
            throws UnreadableSwarmException {
        if (unlockKey == null) {
            throw new UnreadableSwarmException(
                    "the swarm is locked; give the key that 'docker swarm unlock-key' prints, with --unlock-key");
        }
        return Ciphers.decrypt(record, unlockKey).orElseThrow(() -> new UnreadableSwarmException(
                "the unlock key does not open " + file + "; give the key that the swarm had when it was copied"));
    }

    private static UnreadableSwarmException damaged(Path file) {
        return UnreadableSwarmException.badCopy(file + " is damaged");
    }

    /**
     * Decrypts the data of a log entry or a snapshot.
     *
     * @param what names the data in the error message
     */
    byte[] decrypt(ByteString data, String what) throws IOException {
        MaybeEncryptedRecord record = MaybeEncryptedRecord.parseFrom(data);
        return keys.stream()
                .flatMap(key -> Ciphers.decrypt(record, key).stream())
                .findFirst()
                .orElseThrow(() -> UnreadableSwarmException.badCopy("the key in " + file + " does not decrypt " + what
                        + ": the two were copied from different managers, or at different times"));
    }
}
