package io.osmia.shell.internal.ssh;

import io.osmia.shell.internal.command.Failure;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The path for a unix socket that only this user reaches. */
record PrivateSocket(Path folder) implements AutoCloseable {

    static PrivateSocket create() {
        try {
            PrivateSocket socket = new PrivateSocket(Files.createTempDirectory("osmia"));
            // After a signal, these run later than the shutdown hooks, which may still need the socket.
            socket.folder().toFile().deleteOnExit();
            socket.path().toFile().deleteOnExit();
            return socket;
        } catch (IOException e) {
            throw Failure.refused(
                    "SSH needs a temporary folder: " + FileErrors.text(System.getProperty("java.io.tmpdir"), e));
        }
    }

    Path path() {
        return folder.resolve("s");
    }

    @Override
    public void close() {
        path().toFile().delete();
        folder.toFile().delete();
    }
}
