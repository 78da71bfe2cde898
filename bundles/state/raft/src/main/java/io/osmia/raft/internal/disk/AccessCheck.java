package io.osmia.raft.internal.disk;

import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks, before anything is opened, that this user may read and write the state directory: another user may have run a
 * node there. Folders of tasks are skipped, because they may belong to other users.
 */
public final class AccessCheck {

    /** Folders that are checked with all their content. */
    private static final List<String> TREES = List.of("raft", "certificates");

    private static final List<String> FOLDERS =
            List.of("felix-cache", "worker", "worker/tasks", "worker/process");

    private final Path stateDir;

    public AccessCheck(Path stateDir) {
        this.stateDir = stateDir;
    }

    /** @throws StateException naming the first file that may not be read or written */
    public void checkContent() {
        FOLDERS.stream().map(stateDir::resolve).filter(Files::exists).forEach(AccessCheck::folder);
        TREES.stream().map(stateDir::resolve).filter(Files::exists).forEach(AccessCheck::tree);
    }

    private static void tree(Path folder) {
        folder(folder);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    tree(entry);
                } else {
                    file(entry);
                }
            }
        } catch (IOException e) {
            throw new StateException(folder, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** @throws StateException when files cannot be made in this folder */
    public static void folder(Path folder) {
        require(Files.isWritable(folder), folder, "is not writable");
        require(Files.isReadable(folder) && Files.isExecutable(folder), folder, "is not readable");
    }

    private static void file(Path file) {
        require(Files.isReadable(file), file, "is not readable");
        require(Files.isWritable(file), file, "is not writable");
    }

    private static void require(boolean allowed, Path path, String otherwise) {
        if (!allowed) {
            throw new StateException(path, otherwise + " by user " + System.getProperty("user.name"));
        }
    }
}
