package io.osmia.settings;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EnginePair;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the access to its machine that a new container or a build asks for. */
public final class HostAccessRequest {

    /** The size that engines give {@code /dev/shm} by default. */
    private static final long DEFAULT_SHM_BYTES = 64 << 20;

    /** The devices that {@code --gpus} stands for. */
    private static final String GPUS = "/dev/nvidia*";

    private static final Set<String> OWN_NAMESPACE = Set.of("", "private", "shareable", "none");

    /** Docker's parameters of a build that give no access. Podman has many more, such as devices and volumes. */
    private static final Set<String> PLAIN_BUILD =
            Set.of("buildargs", "buildid", "cachefrom", "cgroupparent", "cpuperiod",
                    "cpuquota", "cpusetcpus", "cpusetmems", "cpushares", "dockerfile", "extrahosts", "forcerm",
                    "labels", "memory",
                    "memswap", "nocache", "outputs", "platform", "pull", "q", "remote", "rm", "session", "squash", "t",
                    "target",
                    "ulimits", "version");

    private HostAccessRequest() {}

    /** The objects with settings of the host. Docker also reads them from the body itself, where its first API had them. */
    public static List<JsonElement> hostConfigs(JsonObject body) {
        return List.of(GoJson.member(body, "HostConfig"), body);
    }

    /** @throws IllegalArgumentException with a message for the user */
    public static HostAccessLabels of(JsonObject body) {
        List<JsonElement> configs = hostConfigs(body);
        return new HostAccessLabels(
                configs.stream().flatMap(HostAccessRequest::devices).toList(),
                configs.stream().anyMatch(HostAccessRequest::isPrivileged),
                configs.stream().mapToLong(config -> GoJson.number(config, "ShmSize"))
                        .filter(bytes -> bytes > DEFAULT_SHM_BYTES).max().orElse(0),
                configs.stream().anyMatch(config -> isOfMachine(config, "PidMode")),
                configs.stream().anyMatch(config -> isOfMachine(config, "IpcMode")));
    }

    /** The access of the steps of a build with these parameters. Podman reads their names in any letter case. */
    public static HostAccessLabels ofBuild(List<EnginePair> query) {
        boolean privileged = false;
        long shm = 0;
        for (EnginePair parameter : query) {
            String name = parameter.getName().toLowerCase(Locale.ROOT);
            String value = parameter.getValue();
            switch (name) {
                case "shmsize" -> shm = Math.max(shm, shmBytes(value));
                case "networkmode" -> privileged |= value.startsWith("ns:") || value.startsWith("/");
                case "isolation" -> privileged |= !value.isEmpty() && !value.equals("default");
                default -> privileged |= !value.isEmpty() && !PLAIN_BUILD.contains(name);
            }
        }
        return new HostAccessLabels(List.of(), privileged, shm > DEFAULT_SHM_BYTES ? shm : 0, false, false);
    }

    private static long shmBytes(String value) {
        if (!value.matches("\\d{0,18}")) {
            throw new IllegalArgumentException("the parameter shmsize takes a number of bytes, not '" + value + "'");
        }
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    /** Access that has no permission of its own counts as privileged. */
    private static boolean isPrivileged(JsonElement config) {
        return GoJson.flag(config, "Privileged")
                || Stream.of("UTSMode", "UsernsMode", "CgroupnsMode").anyMatch(key -> isOfMachine(config, key))
                || GoJson.text(config, "NetworkMode").startsWith("ns:")
                || !GoJson.list(config, "DeviceCgroupRules").isEmpty()
                || Stream.of("MaskedPaths", "ReadonlyPaths").anyMatch(key -> GoJson.member(config, key).isJsonArray())
                || GoJson.texts(config, "SecurityOpt").stream().anyMatch(option -> option.startsWith("unmask"));
    }

    /** Besides {@code host}, Podman accepts the path of any namespace. */
    private static boolean isOfMachine(JsonElement config, String key) {
        String mode = GoJson.text(config, key);
        return !OWN_NAMESPACE.contains(mode) && !mode.startsWith("container:");
    }

    private static Stream<String> devices(JsonElement config) {
        Stream<String> requested = GoJson.list(config, "DeviceRequests").stream()
                .flatMap(request -> GoJson.text(request, "Driver").equals(HostAccessLabels.CDI)
                        ? GoJson.texts(request, "DeviceIDs").stream()
                        : Stream.of(GPUS));
        Stream<String> named = GoJson.list(config, "Devices").stream().map(device -> GoJson.text(device, "PathOnHost"));
        return Stream.concat(named, requested).map(HostAccessRequest::checked);
    }

    /** A permission such as {@code /dev/dri/*} must not cover a path that leaves its folder. */
    private static String checked(String device) {
        if (!HostAccessLabels.isCdiName(device)
                && (!device.startsWith("/dev/") || device.contains("..") || device.contains(":"))) {
            throw new IllegalArgumentException(
                    "'" + device + "' is not a device below /dev; write it like /dev/dri or vendor.example/class=name");
        }
        return device;
    }
}
