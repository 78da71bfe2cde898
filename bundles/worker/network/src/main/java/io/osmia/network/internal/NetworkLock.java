package io.osmia.network.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that lets only one node of a machine manage networks. A second node would mistake the networks of the
 * first for its own leftovers and remove them. The lock ends with the process at the latest.
 */
final class NetworkLock implements AutoCloseable {

    private static final int LONGEST_PATH = 4096;

    private final @Nullable FileChannel file;
    private final String objection;

    private NetworkLock(@Nullable FileChannel file, String objection) {
        this.file = file;
        this.objection = objection;
    }

    /** The lock file, shared by all nodes in this network namespace. */
    static Path file() throws IOException {
        String namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString().replaceAll("\\D", "");
        return Path.of("/run", "osmia-networks-" + namespace);
    }

    /**
     * Tries to take the lock.
     *
     * @param stateDir this node's state directory, which is written into the file
     * @param inUse whether there are networks in the kernel
     */
    static NetworkLock of(Path file, Path stateDir, boolean inUse) throws IOException {
        FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        String former = read(channel);
        String objection = "";
        if (!locked(channel)) {
            objection = "the node with state directory " + former + " already manages the networks of this machine";
        } else if (inUse && !former.isEmpty() && !former.equals(stateDir.toString()) && Files.exists(Path.of(former))) {
            objection = "tasks of the node with state directory " + former + " may use the networks of this machine;"
                    + " start it and let it leave its cluster, or delete the directory";
        }
        if (!objection.isEmpty()) {
            channel.close();
            return refused(objection);
        }
        channel.truncate(0);
        channel.write(StandardCharsets.UTF_8.encode(stateDir.toString()), 0);
        return new NetworkLock(channel, "");
    }

    static NetworkLock refused(String objection) {
        return new NetworkLock(null, objection);
    }

    private static String read(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(LONGEST_PATH);
        channel.read(bytes, 0);
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    private static boolean locked(FileChannel channel) throws IOException {
        try {
            @Nullable FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Why this node did not get the lock; empty if it holds it. */
    String objection() {
        return objection;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
