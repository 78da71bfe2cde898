package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Asks Podman for the defaults that Docker gives to each container, and on which images rely (rule 6.15.14). */
final class DockerDefaults {

    private static final long SHM_BYTES = 64L << 20;

    private DockerDefaults() {}

    static void addTo(JsonObject request, Path socket) {
        if (Json.flag(request, "read_only_filesystem") && !request.has("ipcns")) {
            // Podman 5 would make its own /dev/shm read-only too.
            long bytes = request.has("shm_size") ? Json.number(request, "shm_size") : SHM_BYTES;
            Mounts.addDefault(request, "tmpfs", "tmpfs", "/dev/shm",
                    List.of("rw", "nosuid", "nodev", "noexec", "notmpcopyup", "mode=1777", "size=" + bytes));
        }
        if (!Json.text(Json.object(request, "netns"), "nsmode").equals("host")) {
            addNetwork(request, socket);
        }
    }

    private static void addNetwork(JsonObject request, Path socket) {
        JsonObject sysctls = Json.object(request, "sysctl");
        sysctls.asMap().putIfAbsent("net.ipv4.ip_unprivileged_port_start", new JsonPrimitive("0"));
        if (hasAllGroups(socket)) {
            sysctls.asMap().putIfAbsent("net.ipv4.ping_group_range", new JsonPrimitive("0 2147483647"));
        }
        request.add("sysctl", sysctls);
    }

    /** In a user namespace, such as that of a Podman without root, the kernel refuses a range with unmapped groups. */
    private static boolean hasAllGroups(Path socket) {
        try {
            return Files.getAttribute(socket, "unix:uid").equals(0)
                    && Files.readString(Path.of("/proc/self/gid_map")).contains("4294967295");
        } catch (IOException unknown) {
            return false;
        }
    }
}
