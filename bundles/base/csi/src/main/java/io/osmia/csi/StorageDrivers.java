package io.osmia.csi;

import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.osmia.transport.UnixSockets;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The storage drivers on this machine. Each has a unix socket {@code NAME.sock} in one folder, or a link to one; they may
 * come and go at any time. Thread-safe.
 */
public final class StorageDrivers implements AutoCloseable {

    private static final String ENDING = ".sock";

    private final Path folder;
    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("storage-drivers", true), NioIoHandler.newFactory());

    public StorageDrivers(Path folder) {
        this.folder = folder;
    }

    /** The folder for the sockets of drivers on a node with this state directory. */
    public static Path folder(Path stateDir) {
        return stateDir.resolve("csi");
    }

    /** The names of the installed drivers, sorted. */
    public List<String> names() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(ENDING) && file.length() > ENDING.length())
                    .map(file -> file.substring(0, file.length() - ENDING.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Connects to a driver. Close the connection after a few calls, so that the driver can be replaced at any time.
     *
     * @throws DriverException when there is no such driver
     */
    public StorageDriver connect(String name) throws DriverException {
        if (!names().contains(name)) {
            throw new DriverException(
                    Status.Code.UNAVAILABLE, "driver \"" + name + "\" not found: there is no socket " + name + ENDING
                            + " in " + folder);
        }
        Path socket = folder.resolve(name + ENDING);
        if (UnixSockets.isTooLong(socket)) {
            throw new DriverException(
                    Status.Code.UNAVAILABLE,
                    "driver " + name + ": the path of its socket " + socket + " has " + UnixSockets.length(socket)
                            + " bytes, and the limit is " + UnixSockets.LONGEST_PATH
                            + "; use a shorter state directory");
        }
        return new StorageDriver(
                name,
                NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .eventLoopGroup(threads)
                        .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                        // gRPC sets it, and unix sockets have no such option: each connection would leave a warning.
                        .withOption(ChannelOption.SO_KEEPALIVE, null)
                        .overrideAuthority("localhost")
                        .usePlaintext()
                        .build());
    }

    /** The mount paths of the driver. Call it after {@link #connect}, which reports a missing driver. */
    public DriverPaths paths(String name) throws IOException {
        Path socket = folder.resolve(name + ENDING);
        // The first call to a driver reports a link that leads nowhere.
        return Files.exists(socket) ? PropagatedMount.of(socket, Path.of("/proc/self/mountinfo")) : DriverPaths.SAME;
    }

    @Override
    public void close() {
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
