package io.osmia.engines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The folder in which a node writes the secrets of containers, and from which an engine mounts them. */
public final class SecretsFolder {

    private static final String MOUNT = """
            mkdir -p -m 700 $0
            exec 9<$0
            flock 9
            [ $(stat -f -c %T $0) = tmpfs ] || mount -t tmpfs -o mode=0700,nosuid,nodev,noexec osmia $0
            """;

    private SecretsFolder() {}

    /**
     * Has to run before a node or an engine gets its own mount namespace. Where /run is on a disk, a node would mount this
     * tmpfs itself, and an engine in another namespace would not see it.
     */
    public static void share() throws IOException {
        Process shell = new ProcessBuilder("sh", "-ec", MOUNT, "/run/osmia/files").redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException("no tmpfs for secrets: " + output);
        }
    }
}
