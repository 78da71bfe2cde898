package io.osmia.csi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folders in which a storage driver can mount volumes, and their paths as the driver sees them. */
public interface DriverPaths {

    /** For a driver that sees the files of the machine. */
    DriverPaths SAME = new DriverPaths() {};

    /** Creates the folder of a volume unless it exists. It may be a symbolic link. */
    default void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
    }

    /** The path of an entry of such a folder, as the driver sees it. */
    default String inDriver(Path entry) {
        return entry.toString();
    }
}
