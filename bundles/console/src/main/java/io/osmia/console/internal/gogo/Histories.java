package io.osmia.console.internal.gogo;

import io.osmia.wire.ClientRole;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lines that were typed in former sessions, one file for each role: what operators type may be more than viewers should read.
 *
 * @param folder in the node's state directory
 */
record Histories(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(Histories.class);

    /** The file, which exists and is the node's alone; empty when there can be none. */
    Optional<Path> file(ClientRole role) {
        Path file = folder.resolve("history-" + role.word());
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(
                        PosixFilePermissions.fromString("rwx------")));
            }
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return Optional.of(file);
        } catch (FileAlreadyExistsException e) {
            return Optional.of(file);
        } catch (IOException e) {
            LOG.warn("shell: no history of this session is kept: {}", e.toString());
            return Optional.empty();
        }
    }
}
