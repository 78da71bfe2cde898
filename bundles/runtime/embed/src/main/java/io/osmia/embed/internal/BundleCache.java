package io.osmia.embed.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Checks whether the framework's cache was created from this distribution, is complete, and has no truncated files.
 *
 * @param folder the cache
 * @param origin fingerprint of the distribution
 */
record BundleCache(Path folder, String origin) {

    private Path mark() {
        return folder.resolve("fingerprint");
    }

    private Path contents() {
        return folder.resolve("contents");
    }

    boolean isWhole() {
        try {
            return Files.readString(mark()).equals(origin)
                    && Files.readString(contents()).lines().allMatch(this::isAsItWas);
        } catch (IOException e) {
            return false; // missing or unreadable: the cache is created again
        }
    }

    private boolean isAsItWas(String line) {
        int space = line.indexOf(' ');
        try {
            return space > 0
                    && Files.size(folder.resolve(line.substring(space + 1))) == Long.parseLong(line, 0, space, 10);
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /** Marks the cache as complete. Call it after everything was installed, and before anything is started. */
    void seal() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            String lines = files.filter(f -> f.toString().endsWith(".jar"))
                    .map(f -> size(f) + " " + folder.relativize(f) + "\n")
                    .reduce("", String::concat);
            Files.writeString(contents(), lines);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        Files.writeString(mark(), origin);
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
