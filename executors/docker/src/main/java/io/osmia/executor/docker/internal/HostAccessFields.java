package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.HostAccess;
import java.util.List;

/** The fields of a container's {@code HostConfig} for devices, namespaces and privileges of the machine. */
final class HostAccessFields {

    private HostAccessFields() {}

    static void put(ObjectNode host, HostAccess access) {
        for (HostAccess.Device device : access.devices()) {
            host.withArrayProperty("Devices").addObject()
                    .put("PathOnHost", device.source())
                    .put("PathInContainer", device.target())
                    .put("CgroupPermissions", device.permissions());
        }
        if (!access.cdiNames().isEmpty()) {
            request(host, "cdi", access.cdiNames());
        }
        if (!access.gpus().isEmpty()) {
            request(host, "nvidia", access.gpus()).putArray("Capabilities").addArray().add("gpu");
        }
        if (access.privileged()) {
            host.put("Privileged", true);
        }
        if (access.shmBytes() > 0) {
            host.put("ShmSize", access.shmBytes());
        }
        if (access.hostPid()) {
            host.put("PidMode", "host");
        }
        if (access.hostIpc()) {
            host.put("IpcMode", "host");
        }
    }

    static ObjectNode request(ObjectNode host, String driver, List<String> ids) {
        ObjectNode request = host.withArrayProperty("DeviceRequests").addObject().put("Driver", driver);
        ids.forEach(request.putArray("DeviceIDs")::add);
        return request;
    }
}
