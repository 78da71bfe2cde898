package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Each client warns of the change after which a service can start with an empty volume, and names the label. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class VolumeAdviceIT {

    private static final String ADVICE = "choose the label osmia.volumes=stay";

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node node;

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.inJvm(dir);
        node = cluster.found("first");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aDeploymentWarnsOfANewServiceANewVolumeAndADroppedLabel() throws IOException {
        assertThat(deploy("data:/data", "")).contains("a task of shop_db").containsOnlyOnce(ADVICE);
        assertThat(deploy("", "")).doesNotContain(ADVICE);
        assertThat(deploy("data:/data", "")).containsOnlyOnce(ADVICE);
        assertThat(deploy("data:/data", "team=a")).doesNotContain(ADVICE);
        assertThat(deploy("data:/data", "osmia.volumes=stay")).doesNotContain(ADVICE);
        assertThat(deploy("data:/data", "")).containsOnlyOnce(ADVICE);
    }

    @Test
    void anUpdateWarnsWhenItAddsAVolume() {
        warnings("service create --name cache --replicas 0 localhost/db");

        assertThat(warnings("service update cache --volume cache:/data")).contains(ADVICE);
        assertThat(warnings("service update cache --env-add A=1")).doesNotContain(ADVICE);
    }

    @Test
    void anUpdateThroughDockersApiWarnsWhenItDropsTheLabel() throws IOException {
        warnings("service create --name queue --replicas 0 --volume queue:/data --volume-policy stay localhost/db");
        DockerHost docker = DockerHost.of(node);
        JsonObject shown = docker.call("GET", "/services/queue", "").json().getAsJsonObject();
        JsonObject spec = shown.getAsJsonObject("Spec");
        spec.add("Labels", new JsonObject());

        assertThat(
                docker.call("POST", "/services/queue/update?version=" + shown.getAsJsonObject("Version").get("Index"),
                        spec.toString()).body())
                .contains(ADVICE);
    }

    private static String deploy(String volumes, String labels) throws IOException {
        Path file = Files.writeString(dir.resolve("stack.yml"), """
                services:
                  db:
                    image: localhost/db
                    volumes: [%s]
                    deploy: {replicas: 0, labels: [%s]}
                volumes:
                  data:
                """.formatted(volumes, labels));
        return warnings("stack deploy --resolve-image never -c " + file + " shop");
    }

    /** The standard error of a command that succeeds. */
    private static String warnings(String line) {
        Distribution.Result result = node.cli(line.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out()).doesNotContain(ADVICE);
        return result.err();
    }
}
