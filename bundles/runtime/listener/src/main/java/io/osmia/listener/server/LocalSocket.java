package io.osmia.listener.server;

import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The file of the unix socket. Whoever can open it acts as this manager, so only the owner may. */
public final class LocalSocket {

    private final Path path;
    private Optional<Object> fileKey = Optional.empty();

    public LocalSocket(Path path) {
        this.path = path.toAbsolutePath();
    }

    public UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(path);
    }

    /** Creates the directory, and removes the socket of a node that has ended. */
    public void prepare() throws IOException {
        if (UnixSockets.isTooLong(path)) {
            throw new BindFailure(
                    "the path of the control socket has " + UnixSockets.length(path)
                            + " bytes, and the limit of unix sockets is " + UnixSockets.LONGEST_PATH + ": " + path
                            + "; give a shorter one with --listen-control-api PATH");
        }
        Path directory = path.getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            removeStale();
        }
    }

    private void removeStale() throws IOException {
        if (!attributes().isOther()) {
            throw new BindFailure(path + " exists and is not a socket: move it away, or give another path with"
                    + " --listen-control-api PATH");
        }
        if (isLive()) {
            throw new BindFailure("another process listens on the control socket " + path
                    + ": stop it, or give another path with --listen-control-api PATH");
        }
        Files.delete(path);
    }

    private boolean isLive() {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return probe.connect(address());
        } catch (IOException nobodyListens) {
            return false;
        }
    }

    /** Restricts access to the owner; call this after binding. */
    public void restrict() throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        fileKey = Optional.ofNullable(attributes().fileKey());
    }

    /** Removes the socket unless another process has replaced it. */
    public void remove() throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                && fileKey.isPresent()
                && fileKey.get().equals(attributes().fileKey())) {
            Files.delete(path);
        }
    }

    private BasicFileAttributes attributes() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
