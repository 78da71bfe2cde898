package io.osmia.transport;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The paths of unix sockets. */
public final class UnixSockets {

    /** Longest path in bytes, without the final zero. */
    public static final int LONGEST_PATH = 107;

    private UnixSockets() {}

    /** Length of a path in bytes, as the kernel counts them. */
    public static int length(Path path) {
        return path.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    /** The socket at which a manager runs commands for thin clients. */
    public static Path forCommands(Path controlSocket) {
        return controlSocket.resolveSibling(controlSocket.getFileName() + ".cli");
    }

    public static boolean isTooLong(Path path) {
        return length(path) > LONGEST_PATH;
    }
}
