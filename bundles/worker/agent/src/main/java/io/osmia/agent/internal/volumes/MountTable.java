package io.osmia.agent.internal.volumes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** Checks the folders in which drivers mount volumes. Calls block while a file system hangs. */
final class MountTable {

    private static final Path TABLE = Path.of("/proc/self/mountinfo");
    private static final int MOUNT_POINT_COLUMN = 4;

    private MountTable() {}

    /** Whether the path is a mount point that works, or a link to a folder, which some drivers make instead. */
    static boolean isMounted(Path path) {
        return (Files.isSymbolicLink(path) ? Files.isDirectory(path) : isMountPoint(path)) && !isBroken(path);
    }

    /**
     * Looks the path up in the kernel's mount table, because a bind mount can have the same device as its parent
     * folder.
     */
    private static boolean isMountPoint(Path path) {
        try {
            Path real = Objects.requireNonNull(path.getParent()).toRealPath().resolve(path.getFileName());
            String escaped = real.toString()
                    .replace("\\", "\\134")
                    .replace(" ", "\\040")
                    .replace("\t", "\\011")
                    .replace("\n", "\\012");
            // Files.readString would refuse a table in which the name of any mount is not UTF-8.
            return new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8).lines()
                    .map(line -> line.split(" ", -1))
                    .anyMatch(row -> row.length > MOUNT_POINT_COLUMN && row[MOUNT_POINT_COLUMN].equals(escaped));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the file system at the path answers with errors, as one of FUSE does after the end of its process. */
    static boolean isBroken(Path path) {
        // The attributes of the folder may come from a cache; opening it reaches the file system.
        try (var _ = Files.newDirectoryStream(path)) {
            return false;
        } catch (NoSuchFileException | AccessDeniedException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Whether both paths lead to one folder; false when one of them is missing. */
    static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }
}
