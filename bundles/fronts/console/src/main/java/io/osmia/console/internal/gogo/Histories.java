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
 * The command histories. Each role has its own file, because the lines of operators may contain secrets.
 *
 * @param folder in the node's state directory
 */
record Histories(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(Histories.class);

    /** The history file of a role, created with mode 0600 if it is missing; empty if it cannot be created. */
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
            LOG.warn("shell: the command history of this session is not saved,"
                    + " because its file cannot be created: {}", e.toString());
            return Optional.empty();
        }
    }
}
