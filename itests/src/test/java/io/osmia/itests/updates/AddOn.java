package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.Resource;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/** What the tests of both add-ons do with them. */
record AddOn(Cluster cluster, String name) {

    void changeLeader() {
        Node leader = cluster.leader();
        cluster.leadBy(cluster.managers().stream().filter(node -> node != leader).findFirst().orElseThrow());
    }

    /** Gives the records of a kind the state that a leader leaves if it dies between a write and its note of it. */
    void rewind(String kind, String state, String earlier) throws IOException {
        ResourceCatalog records = OsmiaClient.over(cluster.leader().channel()).linearizable().resources(kind);
        assertThat(records.list().toString()).contains(state);
        for (Resource record : records.list()) {
            Any payload = Any.pack(
                    StringValue.of(record.getPayload().unpack(StringValue.class).getValue().replace(state, earlier)));
            records.update(record.getId(), stored -> stored.toBuilder().setPayload(payload).build());
        }
        Awaitility.await().atMost(Node.SOON).until(() -> !records.list().toString().contains(earlier));
    }

    void swap(Path dir) throws IOException {
        Path jar = Files.write(dir.resolve(jar()), PluginJars.withVersion(PluginJars.shipped(jar()), "9.0.0"));
        cluster.awaitAllReady();
        new Operator(cluster.leader()).runs("plugin update --all " + jar);
    }

    /** Removes the swapped version, and then the shipped one behind it. */
    void remove() throws IOException {
        new Operator(cluster.leader()).runs("plugin remove --all " + name);
        for (Node node : cluster.nodes()) {
            try (DirectoryStream<Path> shipped =
                    Files.newDirectoryStream(node.stateDir().resolve("felix-cache/plugins"),
                            "osmia-addon-" + name + "*.jar")) {
                Files.delete(shipped.iterator().next());
            }
            Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500))
                    .until(() -> node.cli("plugin", "inspect", name).code() == 1);
        }
    }

    private String jar() {
        return "osmia-addon-" + name + ".jar";
    }
}
