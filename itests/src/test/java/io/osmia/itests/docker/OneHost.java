package io.osmia.itests.docker;

import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Path;
import java.util.List;

/**
 * The cluster of {@link OneHostIT}: the manager {@code n1} with Docker, and the worker {@code n2} with Podman.
 *
 * @param dir a folder for the files of tests
 * @param engines by host, beginning with the manager's
 */
record OneHost(HostCluster cluster, Path dir, List<PrivateEngine> engines) {

    static final int DOCKER = 1;
    static final int PODMAN = 2;

    /** Both engines have this image of busybox. */
    static final String IMAGE = PrivateDocker.IMAGE;

    /** The end of a {@code docker ps} that prints {@code NODE/NAME STATE}. */
    static final String PLACES = " --no-trunc --format '{{.Names}} {{.State}}' | cut -d, -f2";

    /** Starts engines and nodes on a cluster of two machines. Only the worker allows access to its machine. */
    static OneHost start(HostCluster cluster, Path dir) throws Exception {
        PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(DOCKER)));
        PrivatePodman podman = cluster.own(PrivatePodman.startOn(cluster.hosts().node(PODMAN)));
        cluster.with(DOCKER, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n")
                .withoutPodman(DOCKER)
                .with(DOCKER, "io.osmia.node.cfg", "listen.docker = 0.0.0.0:2376\n")
                .with(PODMAN, "io.osmia.executor.podman.cfg", "socket = " + podman.socket() + "\nallow = ipc\n")
                .withoutDocker(PODMAN)
                .with(PODMAN, "io.osmia.node.cfg", "executor = podman\n")
                .start(JoinTokens::getWorker);
        // A node that a test stops must not become DOWN, however slow the machine is.
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        return new OneHost(cluster, dir, List.of(docker, podman));
    }

    /** The Docker API of the cluster. */
    DockerHost docker() {
        return DockerHost.of(cluster.on(DOCKER));
    }

    /** The engine of a host itself, without Osmia. */
    DockerHost engine(int host) {
        return new DockerHost(engines.get(host - 1).socket());
    }

    String nodeId(int host) {
        return cluster.on(host).id().orElseThrow();
    }
}
