package io.osmia.itests.bench;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.connect.Connections;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.peers.Dockerd;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListClustersRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * New managers of Osmia or of dockerd, behind their common protocol. The first one leads, and gets all calls.
 *
 * @param address of the leader, for workers
 * @param parts closed from last to first
 */
record Managers(Path socket, String address, Process leader, Connections connections, List<AutoCloseable> parts)
        implements AutoCloseable {

    /** The default subnets have too few addresses for the workers in the ingress network. */
    private static final String INIT = """
            {"ListenAddr": "%s", "AdvertiseAddr": "127.0.0.1", "DefaultAddrPool": ["10.0.0.0/8"], "SubnetSize": 16}""";

    static Managers osmia(Path dir, int count) throws Exception {
        Cluster cluster = Cluster.in(dir);
        try {
            Node first = cluster.found("m1");
            for (int i = 2; i <= count; i++) {
                cluster.joinManager("m" + i);
            }
            cluster.leadBy(first);
            return new Managers(first.socket(), cluster.apiAddress(first), first.process(), new Connections(),
                    List.of(cluster));
        } catch (Exception | Error e) {
            Closing.after(e, cluster);
            throw e;
        }
    }

    static Managers dockerd(Path dir, int count) throws Exception {
        Dockerd first = Dockerd.withoutCluster(Files.createDirectories(dir.resolve("m1")));
        Managers managers = new Managers(first.controlSocket(), "127.0.0.1:" + Ports.free(), first.process(),
                new Connections(), new ArrayList<>(List.of(first)));
        try {
            DockerHost.Answer founded =
                    new DockerHost(dir.resolve("m1/docker.sock")).call("POST", "/swarm/init",
                            INIT.formatted(managers.address));
            assertThat(founded.status()).as(founded.body()).isEqualTo(200);
            for (int i = 2; i <= count; i++) {
                Dockerd next = Dockerd.withoutCluster(Files.createDirectories(dir.resolve("m" + i)));
                managers.parts.add(next);
                assertThat(next.join(managers.address, managers.tokens().getManager())).startsWith("HTTP/1.0 200 ");
            }
            return managers;
        } catch (Exception | Error e) {
            Closing.after(e, managers);
            throw e;
        }
    }

    /** A client with a TLS connection of its own. */
    ControlGrpc.ControlBlockingStub connect() {
        return ControlGrpc.newBlockingStub(connections.connect(new ManagerAddress.Socket(socket, true)));
    }

    JoinTokens tokens() {
        return connect().listClusters(ListClustersRequest.getDefaultInstance()).getClusters(0).getRootCa()
                .getJoinTokens();
    }

    @Override
    public void close() {
        connections.close();
        Closing.all(parts.reversed());
    }
}
