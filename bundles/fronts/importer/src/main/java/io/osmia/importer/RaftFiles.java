package io.osmia.importer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists snapshots and log segments. Their names are two hexadecimal numbers of fixed width, so they sort by age. */
final class RaftFiles {

    static final int DIGITS = 16;

    private RaftFiles() {}

    /** The files with this extension, oldest first; none if the folder is missing. */
    static List<Path> list(Path folder, String extension) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        String name = "[0-9a-f]{" + DIGITS + "}-[0-9a-f]{" + DIGITS + "}\\." + extension;
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(name)).sorted().toList();
        }
    }
}
