package io.osmia.itests.peers;

import io.osmia.itests.harness.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Settings of nodes that have tasks with secrets. */
final class Settings {

    private Settings() {}

    /**
     * Makes the node isolate host processes, since plain processes get no secrets.
     *
     * @param docker socket of the Docker Engine for its containers; where nothing listens, there is none
     * @param podman socket of Podman, likewise
     */
    static Node isolated(Node node, Path docker, Path podman) throws IOException {
        Path conf = Files.createDirectories(node.stateDir().resolve("conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"), "host = unix://" + docker + "\npull = never\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"), "socket = " + podman + "\n");
        Files.writeString(conf.resolve("io.osmia.executor.process.cfg"), "enabled = true\nmode = isolated\n");
        return node;
    }
}
