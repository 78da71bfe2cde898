package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Copies in two engines and on two machines, and the data of a Compose project. The second machine begins with Podman. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DataCopiesIT {

    private static final String WRITER = "echo row >>/data/rows; trap exit TERM; sleep 9999 & wait";

    @TempDir(factory = OnDisk.class)
    private static Path dir;
    private static VolumeHosts hosts;
    private static HostCluster cluster;

    @BeforeAll
    static void twoMachines() throws Exception {
        Wanted.command("rsync", "rsync");
        hosts = new VolumeHosts(dir, 2, 2);
        cluster = hosts.start();
        hosts.osmia("cluster update --heartbeat-period 40s");
        hosts.useRepository(dir);
    }

    @AfterAll
    static void end() {
        hosts.close();
    }

    @Test
    void aNodeKeepsItsEngineAndAMoveCarriesTheDataToAnother() throws Throwable {
        hosts.create("db", "--volume-policy stay --constraint node.hostname==n2 --volume data:/data", WRITER);
        Task first = hosts.task("db");
        HostCluster.await("the node remembers", () -> Files.exists(dir.resolve("n2/worker/engine")));
        PrivateDocker docker = cluster.own(PrivateDocker.startOn(cluster.hosts().node(2)));
        cluster.with(2, "io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n");

        restartSecondNode("executor = docker\n");
        hosts.osmia("service update --force db");
        assertThat(hosts.awaitOutput("status", "is in podman on node n2, which now uses docker"))
                .contains("--executor podman", "'osmia volume move db.1 n2'");

        restartSecondNode("");
        hosts.task("db", first);
        HostCluster.await("the second row", () -> hosts.in(2, "data", "cat rows").equals("row\nrow"));
        assertThat(docker.get("/volumes")).doesNotContain("\"data\"");

        restartSecondNode("executor = docker\n");
        hosts.osmia("volume move db.1 n2");
        hosts.awaitOutput("task exec db.1 cat /data/rows", "row row row");
        HostCluster.await("the node remembers the new engine",
                () -> Files.readString(dir.resolve("n2/worker/engine")).equals("docker\n"));
        hosts.osmia("volume discard db.1");
        assertThat(hosts.engine(2).get("/volumes")).doesNotContain("\"data\"");
        assertThat(docker.get("/volumes")).contains("\"data\"");
        hosts.osmia("service rm db");

        hosts.engine(1).post("/volumes/create", "{\"Name\": \"data\"}");
        hosts.in(1, "data", "head -c 5000 /dev/zero >real");
        HostCluster.await("the report",
                () -> cluster.manager().control().listResources(ListResourcesRequest.getDefaultInstance())
                        .getResourcesList().stream().filter(report -> report.toString().contains("val: \"data\""))
                        .count() == 2);
        hosts.create("db", "--volume-policy stay --volume data:/data", WRITER);
        hosts.awaitOutput("task why db.1", "node n1 (5 KiB, last write 2");
        hosts.awaitOutput("task why db.1", "node n2 (1 KiB, last write 2");
        assertThat(createContainer("data", "")).contains("conflicting copies").doesNotContain("Warnings");
        assertThat(createContainer("data", "constraint:node==n1")).contains("Warnings", "conflicting copies");
        hosts.osmia("volume release db.1 n1");
        hosts.awaitOutput("task exec db.1 ls /data", "real");
        hosts.osmia("service rm db");
    }

    @Test
    void theVolumeOfAContainerIsRecordedUntilItsRemoval() throws Exception {
        createContainer("single", "constraint:node==n1");
        hosts.awaitOutput("volume local", "single n1 kept");
        docker("-X DELETE http://localhost/containers/single http://localhost/volumes/single");
        HostCluster.await("the end of the record", () -> !hosts.osmia("volume local").contains("single"));
    }

    private static String createContainer(String volume, String rule) throws Exception {
        return docker("""
                -H content-type:application/json http://localhost/containers/create?name=%s \
                -d '{"Image": "%s", "Cmd": ["true"], "Env": ["%s"], "HostConfig": {"NetworkMode": "none", "Binds": ["%1$s:/data"]}}'
                """.formatted(volume, PrivateDocker.IMAGE, rule.isEmpty() ? "A=b" : rule).strip());
    }

    private static String docker(String request) throws Exception {
        return onMachine(1, "curl -sS --noproxy '*' --unix-socket " + dir.resolve("n1/docker.sock") + " " + request);
    }

    @Test
    void aRestoreReplacesAllVolumesOrHoldsTheTaskBack() throws Exception {
        Path link = Files.createSymbolicLink(dir.resolve("link"), Files.writeString(dir.resolve("linked"), "text"));
        hosts.create("pair",
                "--backup @yearly --backup-command true --volume one:/one --volume two:/two --bind " + link + ":/link",
                "trap 'touch /two/late; exit' TERM; sleep 9999 & wait");
        if (cluster.hostOf(hosts.task("pair")) == 1) {
            hosts.osmia("volume move pair.1");
        }
        assertThat(hosts.osmia("volume move pair.1")).as("a linked file stays").contains("has moved to n1");
        hosts.osmia("task exec pair.1 cp /link /one/rows");
        hosts.osmia("volume backup --accept pair.1");
        hosts.osmia("task exec pair.1 rm /one/rows");

        Task before = hosts.task("pair");
        hosts.engine(1).post("/containers/create?name=reader", """
                {"Image": "%s", "Cmd": ["sleep", "9999"], "HostConfig": {"NetworkMode": "none", "Binds": ["two:/two:ro"]}}
                """.formatted(PrivateDocker.IMAGE));
        hosts.engine(1).post("/containers/reader/start", "");
        assertThat(hosts.refusal("volume restore --overwrite pair.1")).contains("reader");
        assertThat(hosts.in(1, "one", "ls")).isEmpty();
        hosts.engine(1).delete("/containers/reader?force=1");
        hosts.task("pair", before);

        // The task fills the second volume while it stops, so the node refuses only that one.
        hosts.in(1, "two", "rm late");
        assertThat(hosts.refusal("volume restore pair.1")).contains("volume two has files");
        assertThat(hosts.awaitOutput("task why pair.1", "a restore was interrupted"))
                .contains("'osmia volume restore --overwrite pair.1'");
        hosts.osmia("volume restore --overwrite pair.1");
        assertThat(hosts.osmia("task exec pair.1 cat /one/rows")).isEqualTo("text");
        hosts.osmia("service rm pair");
    }

    private static void restartSecondNode(String settings) throws Throwable {
        cluster.whileStopped(2, () -> cluster.with(2, "io.osmia.node.cfg", settings));
        String engine = settings.isEmpty() ? "podman" : "docker";
        GetNodeRequest node = GetNodeRequest.newBuilder().setNodeId(cluster.on(2).id().orElseThrow()).build();
        HostCluster.await("the node uses " + engine,
                () -> engine.equals(cluster.manager().control().getNode(node).getNode()
                        .getDescription().getEngine().getLabelsMap().get("osmia.containers")));
    }

    @Test
    void aProjectIsSavedRestoredAndMovedWithItsSingleFile() throws Exception {
        onMachine(1, "mkdir data; echo saved | tee app.db >data/photo");
        deploy("db");
        hosts.task("shop_db");
        hosts.task("shop_web");

        assertThat(hosts.osmia("volume backup shop")).contains("shop_db.1 is backed up", "shop_web.1 is backed up")
                .doesNotContain("suspect");
        onMachine(1, "echo later | tee app.db >data/photo");
        assertThat(hosts.osmia("volume restore --overwrite shop")).contains("shop_db.1 is restored",
                "shop_web.1 is restored");
        assertThat(onMachine(1, "cat app.db data/photo")).isEqualTo("saved\nsaved");
        assertThat(hosts.osmia("volume backups shop")).contains("shop_db.1", "shop_web.1");

        hosts.osmia("node drain --move-volumes n1");
        hosts.osmia("node activate n1");
        assertThat(onMachine(2, "cat app.db data/photo")).isEqualTo("saved\nsaved");

        assertThat(deploy("renamed")).contains("/app.db, now on n2", "'osmia service rm shop_db'");
        hosts.awaitOutput("task why shop_renamed.1", "service shop_db, which is not in its Compose file");
        hosts.osmia("service rm shop_db");
        assertThat(cluster.hostOf(hosts.task("shop_renamed"))).isEqualTo(2);

        hosts.osmia("stack rm --wait shop");
        hosts.awaitOutput("volume local", "/app.db n2 kept, data of");
    }

    private static String deploy(String database) throws Exception {
        Path file = Files.writeString(dir.resolve("compose.yaml"), """
                services:
                  web: &web {image: "%s", command: sleep 9999, stop_signal: KILL, restart: always, volumes: ["%s/data:/data"]}
                  %s: {<<: *web, volumes: ["%2$s/data:/data", "%2$s/app.db:/app.db"]}
                """.formatted(PrivateDocker.IMAGE, hosts.ownFolder(), database));
        return hosts.osmia("stack deploy --detach --compose --resolve-image never -c " + file + " shop");
    }

    private static String onMachine(int host, String script) throws Exception {
        return cluster.hosts().sh(host, "cd " + hosts.ownFolder() + "; " + script).strip();
    }
}
