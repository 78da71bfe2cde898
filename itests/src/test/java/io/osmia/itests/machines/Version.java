package io.osmia.itests.machines;

import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version of Osmia with which the machines are set up. */
enum Version {
    THIS_BUILD,
    LAST_RELEASE;

    Path debianPackage() {
        return this == THIS_BUILD
                ? Distribution.HOME.resolveSibling("osmia.deb")
                : Path.of(System.getProperty("osmia.released.package"));
    }

    /** Version 1.0.0 starts no task on Podman unless the host passes the controller {@code pids} on. */
    Engine thirdEngine(Site site) throws IOException {
        boolean hasPids = Files.readString(site.cgroup.resolve("cgroup.controllers")).contains("pids");
        return this == THIS_BUILD || hasPids ? Engine.PODMAN : Engine.DOCKER;
    }

    /** The guide's commands for this version: 1.0.0 has to be told its private address, and has no IPv6. */
    String adapt(String commands, Machine machine) {
        if (this == THIS_BUILD) {
            return commands;
        }
        String start = "systemctl enable --now osmia";
        String advertise = """
                grep -qs ^OSMIA_FLAGS= /etc/default/osmia || echo OSMIA_FLAGS= >>/etc/default/osmia
                sed -i 's/^OSMIA_FLAGS=/&--advertise-remote-api %1$s:4242 --advertise-raft-api %1$s:4243 /' /etc/default/osmia
                """.formatted(machine.address);
        return commands.replace(start, advertise + start).replace("osmia cluster update --publish-ipv6", "");
    }
}
