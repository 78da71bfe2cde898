package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code VOLUME}s of an image in a service that mounts nothing there, with Docker and with Podman. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
abstract class ImageVolumeCases {

    private static final String WRITER =
            "echo row | tee -a /data/rows /var/cache/rows; trap exit TERM; sleep 9999 & wait";

    private final VolumeHosts hosts;
    private final HostCluster cluster;
    private final Path dir;

    ImageVolumeCases(VolumeHosts hosts, Path dir) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
        this.dir = dir;
    }

    /** An image with an empty volume, a scratch volume, and one with its code. */
    private String image(String version, int... machines) throws Exception {
        Path root = dir.resolve("app-" + version);
        Files.writeString(Files.createDirectories(root.resolve("app")).resolve("version"), version);
        Files.writeString(Files.createDirectories(root.resolve("data")).resolve(".profile"), "no code");
        for (int host : machines) {
            new Images(hosts.engine(host), dir).buildWithVolumes("localhost/app-" + version, root, "/data", "/app",
                    "/var/cache");
        }
        return "localhost/app-" + version;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theSlotKeepsItsFilesUntilItLeavesTheNode(int host) throws Exception {
        String name = "kept" + host;
        String next = image("two" + host, 1, host);
        hosts.create(name, "--update-order start-first --constraint node.hostname==n" + host, image("one" + host, host),
                WRITER);
        Task first = hosts.task(name);
        hosts.awaitOutput("volume local", name + ".1.image.data n" + host + " kept");
        hosts.osmia("service update --constraint-rm node.hostname==n" + host + " --constraint-add node.hostname!=n"
                + (5 - host) + " " + name);
        hosts.osmia("task exec " + name + ".1 touch /app/written");

        hosts.crash(first);
        Task second = hosts.task(name, first);
        assertThat(hosts.osmia("task exec " + name + ".1 grep -c row /data/rows /var/cache/rows /app/written").lines())
                .containsExactly("/data/rows:2", "/var/cache/rows:1", "/app/written:0");

        assertThat(hosts.osmia("service update --no-resolve-image --image " + next + " " + name))
                .contains("stops before its replacement starts");
        Task third = hosts.task(name, first, second);
        assertThat(hosts.osmia("task exec " + name + ".1 cat /data/rows /app/version"))
                .isEqualTo("row\nrow\nrow\ntwo" + host);
        hosts.awaitOutput("status", "which are in volume " + name + ".1.code-");
        hosts.osmia("volume discard " + name + ".1");

        hosts.osmia("node drain n" + host);
        try {
            assertThat(cluster.hostOf(hosts.task(name, third))).isEqualTo(1);
            assertThat(hosts.awaitOutput("status", "which are in volume " + name + ".1.image.data on node n" + host))
                    .contains("files-left-behind");
            assertThat(hosts.in(host, name + ".1.image.data", "grep -c row rows")).isEqualTo("3");
            hosts.osmia("volume discard " + name + ".1");
            await("the end of the problem", () -> !cluster.manager().cli("status").out().contains("files-left-behind"));
        } finally {
            hosts.osmia("node activate n" + host);
        }

        hosts.osmia("service rm " + name);
        await("the container is gone", () -> !hosts.engine(1).get("/containers/json?all=1").contains(name));
        assertThat(hosts.in(1, name + ".1.image.data", "cat rows")).isEqualTo("row");
        assertThat(hosts.refusal("volume rm " + name + ".1.image.data")).contains("on node n1");
    }

    /** Docker would reset the owner of the empty volume when it creates the successor. */
    @ParameterizedTest
    @ValueSource(strings = {"", " --volume owner:/data"})
    void aTaskKeepsItsEmptyVolumeWhileItsSuccessorIsPrepared(String mount) throws Exception {
        String name = "owner" + mount.length();
        Path root = Files.createDirectories(dir.resolve("owner/data")).getParent();
        new Images(hosts.engine(2), dir).buildWithVolumes("localhost/owner", root, "/data");
        hosts.create(name, "--constraint node.hostname==n2" + mount, "localhost/owner",
                "[ -e /data/owner ] || chown 7 /data; trap 'sleep 2; stat -c %u /data >/tmp/owner; cp /tmp/owner /data; exit' TERM; sleep 9999 & wait");
        Task first = hosts.task(name);
        hosts.osmia("service update --force " + name);
        hosts.task(name, first);
        assertThat(hosts.osmia("task exec " + name + ".1 cat /data/owner")).isEqualTo("7\n");
    }

    @Test
    void aNewMountDoesNotHideThemByAccident() throws Exception {
        String file = """
                version: "3.8"
                services:
                  db: {image: "%s", command: [sh, -c, "%s"], volumes: [%%s], deploy: {placement: {constraints: [node.hostname==n1]}}}
                volumes: {%%s}
                """.formatted(image("hidden", 1), WRITER);
        Path path = Files.writeString(dir.resolve("hidden.yml"), file.formatted("", ""));
        String deploy = "stack deploy --resolve-image never -c " + path + " hidden";
        hosts.osmia(deploy + " --detach");
        hosts.awaitOutput("volume local", "hidden_db.1.image.data n1 kept");

        Files.writeString(path, file.formatted("'rows:/data'", "rows: {}"));
        String refusal = "has its data of /data in hidden_db.1.image.data, and would start on hidden_rows";
        await("the refusal", () -> cluster.manager().cli((deploy + " --plan").split(" ")).err().contains(refusal));
        assertThat(hosts.docker(deploy)).contains(refusal);

        Files.writeString(path, file.formatted("'rows:/data'", "rows: {name: hidden_db.1.image.data}"));
        hosts.osmia(deploy + " --detach");
        hosts.awaitOutput("task exec hidden_db.1 cat /data/rows", "row row");

        Files.writeString(path, file.formatted("", ""));
        await("the refusal", () -> cluster.manager().cli((deploy + " --plan").split(" ")).err()
                .contains("would start without them"));
        assertThat(hosts.docker(deploy)).contains("would start without them");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aMountWithoutANameIsKeptToo(int host) throws Exception {
        String name = "nameless" + host;
        hosts.create(name, "--volume /data --constraint node.hostname==n" + host,
                "echo row >>/data/rows; trap exit TERM; sleep 9999 & wait");
        Task first = hosts.task(name);
        hosts.osmia("service restart " + name);
        hosts.task(name, first);
        hosts.awaitOutput("task exec " + name + ".1 cat /data/rows", "row row");
    }

    @Test
    void theAdviceOfStatusBringsTheFilesBack() throws Exception {
        hosts.create("back", "--volume /data --constraint node.hostname==n2",
                "hostname >>/data/rows; trap exit TERM; sleep 9999 & wait");
        Task first = hosts.task("back");
        hosts.awaitOutput("volume local", "back.1.image.data n2");
        hosts.osmia("service update --constraint-rm node.hostname==n2 --constraint-add node.hostname==n1 back");
        Task second = hosts.task("back", first);
        hosts.awaitOutput("status", "osmia service update --mount-add 'src=back.1.image.data,dst=/data' back");

        hosts.osmia(
                "service update --constraint-rm node.hostname==n1 --mount-add src=back.1.image.data,dst=/data back");
        hosts.awaitOutput("status", "task-without-data");
        hosts.awaitOutput("task why back.1", "osmia volume release back.1 NODE");
        hosts.osmia("volume release back.1 n2");
        assertThat(cluster.hostOf(hosts.task("back", first, second))).isEqualTo(2);
        assertThat(hosts.in(2, "back.1.image.data", "cat rows").lines()).hasSize(2);
    }

    @Test
    void besideOtherDataTheyMoveAlong() throws Exception {
        hosts.create("both", "--volume both:/named --constraint node.hostname!=n1", image("both", 2, 3),
                "echo row >>/named/rows; " + WRITER);
        Task first = hosts.task("both");
        hosts.awaitOutput("volume local", "both,both.1.image.data");
        hosts.osmia("volume move both.1");
        assertThat(cluster.hostOf(hosts.task("both", first))).isNotEqualTo(cluster.hostOf(first));
        hosts.awaitOutput("task exec both.1 cat /named/rows /data/rows", "row row row row");
    }
}
