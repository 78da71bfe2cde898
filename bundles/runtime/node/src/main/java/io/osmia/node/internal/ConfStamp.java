package io.osmia.node.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sizes and modification times of the configuration files; a difference means that files were changed, added or
 * removed.
 */
record ConfStamp(List<File> files) {

    private record File(Path path, long size, FileTime changed) {}

    /** The stamp of these folders, which may be missing. */
    static ConfStamp of(Path... folders) {
        List<File> files = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path file : entries.filter(ConfFiles::isOne).sorted().toList()) {
                    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                    files.add(new File(file, attributes.size(), attributes.lastModifiedTime()));
                }
            } catch (IOException | UncheckedIOException e) {
                continue; // the file was removed or is being replaced; the next check sees the result
            }
        }
        return new ConfStamp(List.copyOf(files));
    }
}
