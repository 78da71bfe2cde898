package io.osmia.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where a storage driver can mount volumes, and by which paths it knows these places. */
public interface DriverPaths {

    /** For a driver that sees the files of the machine. */
    DriverPaths SAME = new DriverPaths() {};

    /** Creates the folder of a volume unless it exists. It may be a symbolic link. */
    default void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
    }

    /** The path for requests to the driver of an entry in such a folder. */
    default String inDriver(Path entry) {
        return entry.toString();
    }
}
