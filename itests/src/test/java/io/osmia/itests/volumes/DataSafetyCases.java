package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.model.TaskFacts;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data have one writer and one place. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
abstract class DataSafetyCases {

    private static final String WRITER =
            "trap 'sleep 1; echo end >> /data/log; exit' TERM; echo begin >> /data/log; sleep 9999 & wait";
    private static final String IDLE = "trap exit TERM; sleep 9999 & wait";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final VolumeHosts hosts;
    private final HostCluster cluster;

    DataSafetyCases(VolumeHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aTaskWaitsForOtherWritersAndForLostFiles(int host) throws Exception {
        String name = "db" + host;
        PrivateEngine engine = hosts.engine(host);
        engine.post("/containers/create?name=foreign", """
                {"Image": "%s", "Cmd": ["sleep", "9999"], "HostConfig": {"NetworkMode": "none", "Binds": ["%s:/data"]}}
                """.formatted(engine.image(), name));
        engine.post("/containers/foreign/start", "");
        assertThat(hosts.create(name,
                "--update-order start-first --constraint node.hostname==n" + host + " --volume " + name
                        + ":/data",
                WRITER))
                .contains("stops before its replacement starts", "volume " + name);
        awaitReason("container foreign has stopped, which writes volume " + name);
        engine.delete("/containers/foreign?force=1");
        Task first = hosts.task(name);

        hosts.osmia("service update --env-add A=b " + name);
        hosts.task(name, first);
        await("one writer after the other", () -> hosts.in(host, name, "cat log").equals("begin\nend\nbegin"));

        await("the node has reported the files",
                () -> records(name).anyMatch(data -> data.getContent() == LocalData.Content.FILLED));
        hosts.osmia("service scale " + name + "=0");
        await("the containers are gone", () -> !engine.get("/containers/json?all=1").contains(name + ".1"));
        VolumeHosts.deleteVolume(engine, name);
        hosts.awaitOutput("status", name + ".1 is missing its data");
        hosts.osmia("service scale " + name + "=1");
        awaitReason("lost the files of volume " + name);
        hosts.osmia("volume release " + name + ".1");
        hosts.task(name);
    }

    @Test
    void theUsersOfAVolumeArePlacedAndMovedTogether() throws Exception {
        hosts.create("reader", "--constraint node.hostname!=n3 --volume uploads:/data:ro", IDLE);
        hosts.create("app", "--volume uploads:/data", WRITER);
        Task reader = hosts.task("reader");
        Task app = hosts.task("app");
        assertThat(app.getNodeId()).isEqualTo(reader.getNodeId());
        assertThat(hosts.refusal("service scale app=2")).contains("would write volume uploads at the same time");

        int source = cluster.hostOf(app);
        assertThat(hosts.refusal("volume move app.1 n3")).contains("for reader.1, which shares its data");
        hosts.osmia("service update --constraint-rm node.hostname!=n3 reader");
        hosts.osmia("volume move app.1 n3");
        assertThat(cluster.hostOf(hosts.task("reader", reader))).isEqualTo(3);
        assertThat(hosts.in(3, "uploads", "cat log")).startsWith("begin\nend");
        await("both nodes have marked their copies",
                () -> records("uploads").filter(data -> data.getEvidence() == Evidence.MARKED).count() == 2);
        hosts.osmia("volume discard app.1");
        assertThat(hosts.engine(source).get("/volumes")).doesNotContain("uploads");
    }

    @Test
    void aFolderIsSavedAndRestored() throws Exception {
        Path folder = Files.createDirectory(dir.resolve("folder"));
        hosts.create("site",
                "--bind " + folder + ":/data --bind " + Files.createFile(dir.resolve("single"))
                        + ":/single --bind "
                        + Files.createSymbolicLink(dir.resolve("link"), Files.createDirectory(dir.resolve("linked")))
                        + ":/link",
                WRITER);
        Task first = hosts.task("site");
        await("the first line", () -> Files.exists(folder.resolve("log")));
        assertThat(hosts.osmia("volume backup site.1")).contains("in place of " + dir.resolve("link"));
        assertThat(hosts.task("site").getId()).isEqualTo(first.getId());

        hosts.osmia("service scale site=0");
        await("the task is gone", () -> tasks().noneMatch(task -> task.getServiceId().equals(first.getServiceId())));
        Files.delete(folder.resolve("log"));
        hosts.osmia("service scale site=1");
        awaitReason("lost the files of folder " + folder);
        hosts.osmia("volume restore site.1");
        await("the line of the backup, and that of the new task",
                () -> Files.readString(folder.resolve("log")).equals("begin\nbegin\n"));

        Task restored = hosts.task("site");
        hosts.osmia("service update --volume-add later:/later site");
        int other = cluster.hostOf(hosts.task("site", restored)) % 2 + 1;
        assertThat(hosts.refusal("volume restore site.1 n" + other)).contains("would leave volume later behind");
    }

    @Test
    @LongTest
    void filesInAVolumeOfTheImageAreAProblem() throws Exception {
        hosts.engine(1).post("/containers/create?name=model",
                "{\"Image\": \"" + PrivateDocker.IMAGE + "\", \"Cmd\": [\"sh\"]}");
        hosts.engine(1).post("/commit?container=model&repo=localhost/extra&changes=VOLUME%20/extra", "{}");
        cluster.osmia("service", "create", "--no-resolve-image", "--name", "extra", "--volume-policy", "stay",
                "--constraint",
                "node.hostname==n1", "localhost/extra", "sh", "-c", "touch /extra/rows; " + IDLE);
        hosts.task("extra");
        await("the problem", () -> cluster.manager().cli("problem", "ls").out().contains("extra has files in /extra"));
        hosts.osmia("service update --volume-add extra:/extra extra");
        await("its end", () -> !cluster.manager().cli("problem", "ls").out().contains("extra has files in /extra"));
    }

    private Stream<LocalData> records(String name) {
        return LocalVolumesGrpc.newBlockingStub(cluster.manager().channel())
                .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance())
                .getDataList().stream().filter(data -> data.getName().equals(name));
    }

    private Stream<Task> tasks() {
        return cluster.manager().control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList().stream();
    }

    private void awaitReason(String text) {
        await(text,
                () -> tasks().anyMatch(task -> TaskFacts.isAlive(task) && task.getStatus().getErr().contains(text)));
    }
}
