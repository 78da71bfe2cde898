package io.osmia.plugins.internal.jar;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary copy of a jar, so that a process that still writes the original cannot change the bytes being checked.
 *
 * @param file the copy, which closing deletes
 */
public record JarCopy(Path file) implements AutoCloseable {

    public static JarCopy of(byte[] jar) throws IOException {
        JarCopy copy = new JarCopy(Files.createTempFile("osmia-plugin-", ".jar"));
        try {
            Files.write(copy.file, jar);
        } catch (IOException e) {
            copy.close();
            throw e;
        }
        return copy;
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
