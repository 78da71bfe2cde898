package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.api.executor.HostAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The fields of a container's request for devices, namespaces and privileges of the machine. */
final class HostAccessFields {

    private HostAccessFields() {}

    static void addTo(JsonObject request, HostAccess access) {
        List<String> paths = new ArrayList<>(access.cdiNames());
        access.devices()
                .forEach(device -> paths.add(device.source() + ":" + device.target() + ":" + device.permissions()));
        // Podman has no driver for GPUs; NVIDIA's toolkit describes each of them under this CDI name.
        access.gpus().forEach(uuid -> paths.add("nvidia.com/gpu=" + uuid));
        if (!paths.isEmpty()) {
            JsonArray devices = new JsonArray();
            paths.forEach(path -> devices.add(Json.object(Map.of("path", path))));
            request.add("devices", devices);
        }
        if (access.privileged()) {
            request.addProperty("privileged", true);
        }
        if (access.shmBytes() > 0) {
            request.addProperty("shm_size", access.shmBytes());
        }
        if (access.hostPid()) {
            request.add("pidns", Json.object(Map.of("nsmode", "host")));
        }
        if (access.hostIpc()) {
            request.add("ipcns", Json.object(Map.of("nsmode", "host")));
        }
    }
}
