package io.osmia.engines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A network namespace like those that a node makes for its tasks, with an interface {@code eth0}. */
public final class NetworkNamespace implements AutoCloseable {

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final String name = "osmtest-" + ProcessHandle.current().pid() + "-" + NUMBER.incrementAndGet();

    private NetworkNamespace() {}

    /**
     * Creates a namespace.
     *
     * @param address the address of its interface, with the length of the prefix
     */
    public static NetworkNamespace make(String address) throws IOException, InterruptedException {
        NetworkNamespace namespace = new NetworkNamespace();
        ip("netns", "add", namespace.name);
        namespace.connect(address);
        return namespace;
    }

    /** Adds the interface to the namespace of a process. */
    public static NetworkNamespace of(long pid, String address) throws IOException, InterruptedException {
        NetworkNamespace namespace = new NetworkNamespace();
        ip("netns", "attach", namespace.name, Long.toString(pid));
        namespace.connect(address);
        return namespace;
    }

    private void connect(String address) throws IOException, InterruptedException {
        try {
            ip("-n", name, "link", "set", "lo", "up");
            ip("-n", name, "link", "add", "eth0", "type", "veth", "peer", "name", "other");
            ip("-n", name, "addr", "add", address, "dev", "eth0");
            ip("-n", name, "link", "set", "eth0", "up");
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    public Path path() {
        return Path.of("/run/netns", name);
    }

    /** Deletes the name. The namespace stays until its last process has ended. */
    @Override
    public void close() throws IOException, InterruptedException {
        ip("netns", "del", name);
    }

    private static void ip(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(words));
        Process ip = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(ip.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (ip.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output.strip());
        }
    }
}
