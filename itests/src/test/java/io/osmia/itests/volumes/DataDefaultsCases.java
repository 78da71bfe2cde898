package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalData.Content;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of data if no service has a label about them. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
abstract class DataDefaultsCases {

    private static final String IDLE = "trap exit TERM; sleep 9999 & wait";
    private static final String WRITER = "echo row >>/data/rows; " + IDLE;

    /** A row of the manual's table "Which mounts are data". */
    private record Row(String service, String mount, String script, boolean waits) {}

    private final VolumeHosts hosts;
    private final HostCluster cluster;

    DataDefaultsCases(VolumeHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void afterADrainTasksWithDataWaitAndOthersMove(int host) throws Exception {
        String folder = hosts.ownFolder() + "/plain" + host;
        String device = hosts.ownFolder() + "/device" + host;
        for (int machine = 1; machine <= 3; machine++) {
            cluster.hosts().sh(machine, "mkdir " + folder + " " + device);
        }
        List<Row> rows = List.of(
                new Row("named", "--volume named" + host + ":/data", WRITER, true),
                new Row("folder", "--bind " + folder + ":/data", WRITER, true),
                new Row("device",
                        "--mount src=device" + host
                                + ",dst=/data,volume-driver=local,volume-opt=type=none,volume-opt=o=bind,"
                                + "volume-opt=device=" + device,
                        WRITER, true),
                // Like Redis, it writes its first file when it stops.
                new Row("late", "--volume late" + host + ":/data",
                        "trap 'echo row >/data/rows; exit' TERM; sleep 9999 & wait", true),
                new Row("empty", "--volume empty" + host + ":/data", IDLE, false),
                new Row("cache", "--volume cache" + host + ":/var/cache/app", "touch /var/cache/app/page; " + IDLE,
                        false));
        Map<Row, Task> first = new HashMap<>();
        for (Row row : rows) {
            hosts.create(row.service(), "--constraint node.hostname==n" + host + " " + row.mount(), row.script());
        }
        for (Row row : rows) {
            first.put(row, hosts.task(row.service()));
            hosts.osmia("service update --constraint-rm node.hostname==n" + host + " " + row.service());
        }
        List.of("named" + host, folder, device).forEach(data -> awaitContent(data, Content.FILLED));
        awaitContent("late" + host, Content.EMPTY);
        awaitContent("empty" + host, Content.EMPTY);
        assertThat(hosts.refusal("node drain n" + host)).contains("has the data of device, folder, named, which");

        hosts.osmia("node drain --allow-unavailable n" + host);
        try {
            for (Row row : rows) {
                if (row.waits()) {
                    hosts.awaitOutput("task why " + row.service() + ".1", "the task waits for its");
                } else {
                    assertThat(cluster.hostOf(hosts.task(row.service(), first.get(row)))).as(row.service())
                            .isNotEqualTo(host);
                }
            }
        } finally {
            hosts.osmia("node activate n" + host);
        }

        for (Row row : rows.stream().filter(Row::waits).toList()) {
            assertThat(cluster.hostOf(hosts.task(row.service(), first.get(row)))).as(row.service()).isEqualTo(host);
            hosts.awaitOutput("task exec " + row.service() + ".1 cat /data/rows",
                    row.script().equals(WRITER) ? "row row" : "row");
        }
        assertThat(hosts.refusal("service update device " + rows.get(2).mount() + "-2"))
                .contains("give the volume a new name");
    }

    @Test
    void replicasAndAWorkerSeeTheSameUploads() throws Exception {
        assertThat(hosts.create("web", "--replicas 3 --volume media:/data", WRITER))
                .contains("so they run on one node");
        hosts.create("worker", "--volume media:/data", WRITER);

        hosts.awaitOutput("task exec worker.1 cat /data/rows", "row row row row");
    }

    @Test
    void theVolumeOfAStackIsNeitherLeftNorDeletedByAccident() throws Exception {
        hosts.osmia(deployment("one"));
        int host = cluster.hostOf(hosts.task("notes_db"));
        assertThat(hosts.refusal(deployment("two"))).contains("would start on notes_two", "--allow-other-data");
        hosts.osmia("service scale notes_db=0");
        await("the container is gone", () -> !hosts.engine(host).get("/containers/json?all=1").contains("notes_db"));

        assertThat(docker("-G --data-urlencode 'filters={\"dangling\":[\"true\"]}' http://localhost/volumes"))
                .contains("Volumes").doesNotContain("notes_one");
        assertThat(docker("-X DELETE http://localhost/volumes/notes_one")).contains("in use by service notes_db");

        hosts.osmia(deployment("two") + " --allow-other-data");
        assertThat(hosts.refusal("volume rm notes_one")).contains("on node n" + host, "volume rm notes_one'");
        assertThat(docker("-X DELETE http://localhost/volumes/notes_one")).isEmpty();
        assertThat(hosts.engine(host).get("/volumes")).doesNotContain("notes_one");
    }

    @Test
    void dockersCommandNeitherRenamesAVolumeNorInventsAnExternalOne() throws Exception {
        String deploy = "stack deploy --resolve-image never -c " + wikiFile() + " wiki";
        writeWiki("{name: wiki-pages, external: true}");
        assertThat(hosts.docker(deploy)).contains("no node has the external volume wiki-pages", "exit 1");
        assertThat(hosts.refusal(deploy)).contains("no node has the external volume wiki-pages", "--allow-other-data");
        hosts.docker("volume create wiki-pages");
        assertThat(hosts.docker(deploy)).contains("exit 0");
        awaitContent("wiki-pages", Content.FILLED);

        writeWiki("{name: wiki-other}");
        assertThat(hosts.docker(deploy)).contains("has its data of /data in wiki-pages, and would start on wiki-other",
                "exit 1");
    }

    private void writeWiki(String volume) throws Exception {
        Files.writeString(wikiFile(), """
                version: "3.8"
                services:
                  db: {image: "%s", command: [sh, -c, "%s"], volumes: ["pages:/data"]}
                volumes: {pages: %s}
                """.formatted(PrivateDocker.IMAGE, WRITER, volume));
    }

    private Path wikiFile() {
        return hosts.ownFolder().resolveSibling("wiki.yml");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aPruneOnTheMachineSparesTheVolumeOfAStoppedService(int host) throws Exception {
        String name = "spared" + host;
        String held = "\"/volumes/" + name;
        hosts.create(name, "--constraint node.hostname==n" + host + " --volume " + name + ":/data", WRITER);
        awaitContent(name, Content.FILLED);
        hosts.osmia("service scale " + name + "=0");
        await("only the holder has the volume",
                () -> hosts.engine(host).get("/containers/json").contains(held)
                        && !hosts.engine(host).get("/containers/json?all=1").contains(name + ".1."));

        String onMachine = DockerHost.COMMAND + " -H unix://" + hosts.engine(host).socket();
        assertThat(cluster.hosts().sh(host,
                "%1$s container prune -f; %1$s volume ls -qf dangling=true".formatted(onMachine))).doesNotContain(name);
        assertThat(cluster.hosts().sh(host, onMachine + " volume rm " + name + " 2>&1 || echo refused"))
                .contains("refused");

        hosts.osmia("service scale " + name + "=1");
        hosts.awaitOutput("task exec " + name + ".1 cat /data/rows", "row row");
        awaitContent(name, Content.FILLED);
        assertThat(hosts.engine(host).get("/containers/json")).as("after a reboot, the task's container is stopped")
                .contains(held);
        hosts.osmia("service rm " + name);
        await("the holder lets go",
                () -> !hosts.engine(host).get("/containers/json?all=1").contains(held));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aWriterThatIsKilledAfterItsGracePeriodIsReported(int host) throws Exception {
        String name = "slow" + host;
        hosts.create(name,
                "--stop-grace-period 1s --constraint node.hostname==n" + host + " --volume " + name + ":/data",
                "echo row >/data/rows; trap 'sleep 3; exit' TERM; sleep 9999 & wait");
        Task first = hosts.task(name);
        awaitContent(name, Content.FILLED);
        hosts.osmia("service update --force " + name);
        Task second = hosts.task(name, first);
        assertThat(hosts.osmia("task why " + name + ".1").replaceAll("\\s+", " "))
                .contains("killed after its stop_grace_period of 1s");
        assertThat(hosts.awaitOutput("status", name + ".1 was killed")).contains("task-killed", "stop_grace_period");

        hosts.osmia("service update --stop-grace-period 1m " + name);
        hosts.task(name, first, second);
        assertThat(hosts.osmia("task why " + name + ".1")).doesNotContain("killed");
        await("the end of the problem", () -> !cluster.manager().cli("status").out().contains("task-killed"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aHealthCheckLetsADatabaseInitialize(int host) throws Exception {
        String name = "fresh" + host;
        hosts.create(name,
                "--health-cmd cat</data/ready --health-interval 500ms --health-retries 1 --constraint node.hostname==n"
                        + host
                        + " --volume " + name + ":/data",
                "echo start >>/data/starts; sleep 4; touch /data/ready; " + IDLE);
        hosts.task(name);
        assertThat(hosts.in(host, name, "cat starts")).isEqualTo("start");
    }

    private String deployment(String volume) throws Exception {
        Path file = Files.writeString(hosts.ownFolder().resolve("notes.yml"), """
                services:
                  db: {image: "%s", command: [sh, -c, "%s"], volumes: ["%s:/data"]}
                volumes: {%3$s: {}}
                """.formatted(PrivateDocker.IMAGE, WRITER, volume));
        return "stack deploy --detach --resolve-image never -c " + file + " notes";
    }

    private String docker(String request) throws Exception {
        return cluster.hosts().sh(1,
                "curl -sS --noproxy '*' --unix-socket " + cluster.manager().stateDir() + "/docker.sock " + request)
                .strip();
    }

    private void awaitContent(String volume, Content content) {
        await(volume + " is " + content, () -> LocalVolumesGrpc.newBlockingStub(cluster.manager().channel())
                .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getDataList().stream()
                .anyMatch(copy -> copy.getName().equals(volume) && copy.getContent() == content));
    }
}
