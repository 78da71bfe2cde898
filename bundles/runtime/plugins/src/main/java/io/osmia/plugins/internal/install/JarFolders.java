package io.osmia.plugins.internal.install;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the jars in the two plugin folders.
 *
 * @param shipped folder of the distribution, read only
 * @param own folder in the state directory
 */
public record JarFolders(Path shipped, Path own) {

    /** Detects a change of a file without reading it. The file key changes when a rename replaces the file. */
    record Stamp(long size, long modifiedMillis, String key) {

        /** The stamp of a file that every scan reads again. */
        static final Stamp NONE = new Stamp(-1, -1, "");
    }

    /** The jars by path. Hidden files are skipped as temporary. */
    SortedMap<Path, Stamp> list() throws IOException {
        SortedMap<Path, Stamp> files = new TreeMap<>();
        add(shipped, files);
        add(own, files);
        return files;
    }

    private static void add(Path folder, SortedMap<Path, Stamp> files) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder)) {
            for (Path jar : jars) {
                String name = jar.getFileName().toString();
                if (name.endsWith(".jar") && !name.startsWith(".")) {
                    stamp(jar, files);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static void stamp(Path jar, SortedMap<Path, Stamp> files) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(jar, BasicFileAttributes.class);
            if (attributes.isRegularFile()) {
                files.put(
                        jar,
                        new Stamp(
                                attributes.size(),
                                attributes.lastModifiedTime().toMillis(),
                                String.valueOf(attributes.fileKey())));
            }
        } catch (NoSuchFileException e) {
            // The file was deleted after the listing.
        } catch (IOException e) {
            files.put(jar, Stamp.NONE); // e.g. a symlink loop, which must not end the scan of the other files
        }
    }
}
