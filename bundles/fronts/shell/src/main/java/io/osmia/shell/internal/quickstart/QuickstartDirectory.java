package io.osmia.shell.internal.quickstart;

import io.osmia.shell.internal.command.Failure;
import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state directory of quickstart. A marker file distinguishes it from other directories, which are never changed. The marker
 * also names the topmost folder that quickstart created.
 */
record QuickstartDirectory(Path dir) {

    private static final String PRIVATE = "rwx------";

    Path socket() {
        return dir.resolve("osmia.sock");
    }

    Path log() {
        return dir.resolve("log").resolve("node.log");
    }

    Path worker() {
        return dir.resolve("worker");
    }

    private Path marker() {
        return dir.resolve("quickstart.made");
    }

    private Path pidFile() {
        return dir.resolve("quickstart.pid");
    }

    boolean exists() {
        return Files.exists(dir);
    }

    boolean isOurs() {
        return Files.exists(marker());
    }

    /** Creates the directory if it is missing. Refuses a directory of another origin, and a path that is too long for a socket. */
    void prepare() throws IOException {
        if (UnixSockets.isTooLong(socket())) {
            throw Failure.refused("state directory " + dir + " is too long: its socket would have "
                    + UnixSockets.length(socket()) + " bytes, the limit for a unix socket is "
                    + UnixSockets.LONGEST_PATH
                    + "; name a shorter one with --state-dir");
        }
        if (isOurs()) {
            return;
        }
        if (exists() && !isEmpty()) {
            throw Failure.refused("state directory " + dir + " exists and was not created by quickstart; "
                    + "name another one with --state-dir");
        }
        Path topmost = topmostMissing();
        if (dir.getParent() != null) {
            Files.createDirectories(dir.getParent());
        }
        if (!exists()) {
            Files.createDirectory(dir, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE)));
        }
        Files.createDirectories(log().getParent());
        Files.writeString(marker(), topmost + "\n");
    }

    private boolean isEmpty() throws IOException {
        try (Stream<Path> entries = Files.list(dir)) {
            return entries.findAny().isEmpty();
        }
    }

    private Path topmostMissing() {
        Path topmost = dir;
        for (Path path = dir; path != null && !Files.exists(path); path = path.getParent()) {
            topmost = path;
        }
        return topmost;
    }

    Optional<HostProcess> node() throws IOException {
        try {
            return HostProcess.parse(Files.readString(pidFile()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    void remember(HostProcess node) throws IOException {
        Files.writeString(pidFile(), node.text());
    }

    /** Removes the directory, and the empty parent folders that quickstart created. */
    void remove() throws IOException {
        Path topmost = Path.of(Files.readString(marker()).strip());
        Path marker = marker();
        Files.walkFileTree(dir, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                // The marker goes last, so that an interrupted removal can be repeated.
                if (!file.equals(marker)) {
                    Files.delete(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException e) throws IOException {
                if (!folder.equals(dir)) {
                    Files.delete(folder);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        Files.delete(marker);
        Files.delete(dir);
        removeEmptyParents(topmost);
    }

    private void removeEmptyParents(Path topmost) throws IOException {
        try {
            for (Path path = dir; !path.equals(topmost) && path.startsWith(topmost);) {
                path = path.getParent();
                if (path == null) {
                    return;
                }
                Files.delete(path);
            }
        } catch (DirectoryNotEmptyException e) {
            // the folder has other contents now, and stays
        }
    }
}
