package io.osmia.ca.node;

import io.osmia.ca.CaException;
import io.osmia.ca.internal.CertificateFiles;
import io.osmia.ca.internal.NodeKey;
import io.osmia.ca.internal.Pem;
import io.osmia.ca.internal.StoredLogKeys;
import io.osmia.roles.LogKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The log keys of a node that is not running. */
public final class OfflineKeys {

    private OfflineKeys() {}

    /**
     * Reads the log keys from a key file. Changes to the result stay in memory.
     *
     * @param certificates the directory
     * @param unlockKey for an encrypted key file
     * @return empty when there is no key file
     * @throws CaException when the file is damaged, or encrypted with another key
     */
    public static Optional<LogKeys> read(Path certificates, Optional<byte[]> unlockKey) {
        CertificateFiles files = new CertificateFiles(certificates);
        return files.read(files.key()).map(content -> inMemory(files.key(), content, unlockKey));
    }

    private static LogKeys inMemory(Path file, byte[] content, Optional<byte[]> unlockKey) {
        AtomicReference<NodeKey> held = new AtomicReference<>(parse(file, content, unlockKey));
        return new StoredLogKeys(held::get, held::updateAndGet);
    }

    private static NodeKey parse(Path file, byte[] content, Optional<byte[]> unlockKey) {
        try {
            List<Pem> blocks = Pem.parse(content);
            if (blocks.size() != 1) {
                throw new CaException("it must hold one PEM block, and holds " + blocks.size());
            }
            return NodeKey.parse(blocks.getFirst(), unlockKey);
        } catch (CaException | IllegalArgumentException e) {
            throw new CaException("the log keys in " + file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
