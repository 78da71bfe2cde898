package io.osmia.shell.internal.machines;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.osmia.shell.internal.command.Failure;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Osmia's package or archive on this machine. Thread-safe. */
final class PackageFile {

    private final Path path;

    // guarded by this
    private @Nullable String checksum;

    PackageFile(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    String name() {
        return String.valueOf(path.getFileName());
    }

    /** The file is hashed once for all machines. They verify their copies, so they refuse a file that has changed since. */
    synchronized String checksum() {
        if (checksum == null) {
            try {
                checksum = MoreFiles.asByteSource(path).hash(Hashing.sha256()).toString();
            } catch (IOException e) {
                throw Failure.refused(FileErrors.text(path, e));
            }
        }
        return checksum;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
