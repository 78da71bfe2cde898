package io.osmia.executor.podman.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Chooses the socket of Podman. */
final class PodmanSocket {

    static final String OF_ROOT = "/run/podman/podman.sock";

    private PodmanSocket() {}

    static Path of(String setting) {
        try {
            int user = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            Path own = of(setting, user, System.getenv());
            // A user without a runtime folder can only mean root's socket, which may appear later.
            boolean hasRuntimeFolder = Files.isDirectory(own.resolve("../..").normalize());
            return hasRuntimeFolder && !Files.isWritable(Path.of(setting)) ? own : Path.of(setting);
        } catch (IOException unknownUser) {
            return Path.of(setting);
        }
    }

    /** For a setting whose socket cannot be opened: the default stands for the Podman of the node's user, which may start later. */
    static Path of(String setting, int user, Map<String, String> environment) {
        if (user == 0 || !setting.equals(OF_ROOT)) {
            return Path.of(setting);
        }
        String folder = environment.getOrDefault("XDG_RUNTIME_DIR", "");
        return Path.of(folder.isEmpty() ? "/run/user/" + Integer.toUnsignedString(user) : folder, "podman/podman.sock");
    }
}
