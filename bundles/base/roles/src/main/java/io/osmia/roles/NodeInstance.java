package io.osmia.roles;

import io.osmia.os.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.UUID;

/**
 * One state directory during one boot of one machine (rule 6.4.7). The id is computed and not read from the directory, so a copy
 * has another one. A restart of the process keeps it.
 *
 * @param id empty if the system does not tell its boot id
 */
public record NodeInstance(Path stateDir, String id) {

    public static NodeInstance of(Path stateDir) {
        try {
            String place = Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).getFirst()
                    + Files.readAttributes(stateDir, BasicFileAttributes.class).fileKey();
            return new NodeInstance(stateDir,
                    UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8)).toString());
        } catch (IOException e) {
            return new NodeInstance(stateDir, "");
        }
    }

    /** Whether another instance had the last session: the machine has rebooted, or the directory was moved or copied. */
    public boolean mayBeCopy() {
        return admitted().filter(last -> !last.equals(id)).isPresent();
    }

    /** Records that a leader has given this instance a session. */
    public void admit() throws IOException {
        if (!admitted().equals(Optional.of(id))) {
            DurableFiles.createDirectories(file().resolveSibling(""));
            DurableFiles.write(file(), id);
        }
    }

    private Optional<String> admitted() {
        try {
            return Optional.of(Files.readString(file()));
        } catch (IOException e) {
            return Optional.empty(); // a new node
        }
    }

    private Path file() {
        return stateDir.resolve("worker").resolve("instance");
    }
}
