package io.osmia.transport;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Binds unix sockets in the state directory. The directory is locked, so an existing socket is a stale one. */
public final class SocketFile {

    private static final int BACKLOG = 1_024;

    private SocketFile() {}

    /** @param permissions as {@code ls} shows them */
    public static ServerSocketChannel bind(Path path, String permissions) throws IOException {
        if (UnixSockets.isTooLong(path)) {
            throw new IOException(
                    "its path has " + UnixSockets.length(path) + " bytes, and the limit of unix sockets is "
                            + UnixSockets.LONGEST_PATH + "; use a state directory with a shorter path");
        }
        Files.deleteIfExists(path);
        ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
