package io.osmia.itests.volumes;

import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Data stay with their tasks over moves, drains and outages. */
abstract class MoveCases {

    /** Counts in a file, and notes its end. The file "hold" delays that end. */
    private static final String WRITER =
            "cd /data; trap 'while test -e hold; do sleep 0.1; done; echo end >> ends; exit' TERM;"
                    + " httpd; while :; do echo $(($(tail -n 1 count) + 1)) >> count; sleep 0.2; done";

    private static final String LISTING =
            "stat -c '%u:%g %a' .; find tree -printf '%p %y %U:%G %m %n %l %T@\\n' | sort | cat -v;"
                    + " md5sum tree/large";

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final VolumeHosts hosts;
    private final HostCluster cluster;

    MoveCases(VolumeHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
    }

    private void startTraefik() throws Exception {
        Path traefik = Prepared.traefik();
        Images images = new Images(hosts.engine(1), dir);
        images.build("localhost/loader", images.with("loader", "rsync"), "sh"); // Traefik needs a dynamic loader
        hosts.osmia("service create --no-resolve-image --name edge"
                + " --network front --publish 8080:8000 --constraint node.role==manager --label osmia.docker-socket=viewer"
                + " --bind /var/run/docker.sock:/var/run/docker.sock --bind " + traefik
                + ":/traefik:ro localhost/loader"
                + " /traefik --entrypoints.web.address=:8000 --global.checkNewVersion=false --global.sendAnonymousUsage=false"
                + " --providers.swarm.exposedByDefault=false --providers.swarm.refreshSeconds=1");
    }

    /** Makes a volume by hand, as a former swarm would have, and waits until its node has reported it. */
    private void volume(int host, String name) throws Exception {
        hosts.engine(host).post("/volumes/create", "{\"Name\": \"" + name + "\"}");
        hosts.in(host, name, "echo " + name + " > note");
        String reportId = ReportedVolumes.REPORTS.kind() + "." + cluster.on(host).id().orElseThrow();
        await("volume " + name + " is known",
                () -> cluster.manager().control().listResources(ListResourcesRequest.getDefaultInstance())
                        .getResourcesList().stream().filter(resource -> resource.getId().equals(reportId))
                        .flatMap(report -> report.getAnnotations().getIndicesList().stream())
                        .anyMatch(index -> index.getVal().equals(name)));
    }

    private Task writer(int host, String name, String flags) throws Exception {
        volume(host, name);
        hosts.create(name, "--stop-grace-period 5m --volume " + name + ":/data" + flags, WRITER);
        Task task = hosts.task(name);
        assertThat(cluster.hostOf(task)).isEqualTo(host);
        return task;
    }

    @Test
    void aMoveKeepsOwnersModesLinksAndTheLastWrite() throws Exception {
        writer(2, "moved", "");
        hosts.in(2, "moved",
                "chown 70:71 .; chmod 750 .; mkdir -p tree/empty; cd tree; head -c 20M /dev/urandom > large;"
                        + " ln large hard; ln -s /etc/passwd soft; mkfifo fifo; touch \"$(printf 'a \\377')\"; chown -h 999:998 *; chmod 4710 large");
        String listing = hosts.in(2, "moved", LISTING);

        assertThat(hosts.osmia("volume move moved.1 n3")).contains("has moved to n3; n2 keeps a copy");

        assertThat(cluster.hostOf(hosts.task("moved"))).isEqualTo(3);
        assertThat(hosts.in(3, "moved", LISTING)).isEqualTo(listing);
        assertThat(hosts.in(3, "moved", "cat ends count")).startsWith("end\n" + hosts.in(2, "moved", "cat count"));
        volume(1, "moved");
        assertThat(hosts.refusal("volume move moved.1 n1")).contains("has files there");
        assertThat(hosts.refusal("volume move moved.2 n1")).contains("slot moved.2 not found");

        // The drain avoids the files on n1, although that node has fewer tasks.
        hosts.create("busy", "--stop-signal KILL --constraint node.hostname==n2", "sleep 9999");
        hosts.task("busy");
        assertThat(hosts.osmia("node drain --move-volumes n3")).contains("moved.1 has moved to n2")
                .doesNotContain("warning");

        hosts.osmia("node activate n3");
        assertThat(hosts.in(2, "moved", LISTING + "; cat ends")).isEqualTo(listing + "\nend\nend");
        hosts.osmia("volume discard moved.1");
        assertThat(hosts.engine(3).get("/volumes")).doesNotContain("moved");
        assertThat(hosts.in(1, "moved", "ls")).isEqualTo("note");
    }

    @Test
    @LongTest
    void aMoveWhoseSourceTargetOrLeaderIsKilledLeavesTheTaskOnWholeData() throws Throwable {
        startTraefik();
        Task task = writer(2, "killed", route("killed"));
        cluster.hosts().sh(cluster.hosts().client(),
                "cd " + dir + "; touch counts; (until [ -e stop ]; do curl -fs -m 1 --noproxy '*' -o answer http://"
                        + cluster.hosts().address(1)
                        + ":8080/count?db=killed && tail -n 1 answer; sleep 0.2; done) >>counts 2>&1 &");
        awaitNextAnswer();
        hosts.in(2, "killed", "head -c 50M /dev/urandom > large");
        SlotVolumesRequest move = SlotVolumesRequest.newBuilder().setServiceId(task.getServiceId()).setSlot(1)
                .setNodeId(cluster.on(3).id().orElseThrow()).build();
        for (int victim : List.of(3, 2)) {
            hosts.in(2, "killed", "touch hold");
            api().moveVolumes(move);
            await("the move is halfway", () -> victim != 2 ? operation(move).getStep() == VolumeOperation.Step.STOPPED
                    : hosts.in(3, "killed", "find .. -name large").contains(operation(move).getId()));
            cluster.whileStopped(victim, () -> {
                hosts.in(2, "killed", "rm hold");
                hosts.awaitOutput("status", "killed.1: move, waiting: node n" + victim + " does not answer");
                hosts.osmia("volume return killed.1");
            });

            await("the move has failed", () -> !operation(move).getError().isEmpty());
            assertThat(cluster.hostOf(hosts.task("killed"))).isEqualTo(2);
            assertThat(hosts.in(3, "killed", "ls -A")).isEmpty();
            awaitNextAnswer();
        }
        hosts.in(2, "killed", "touch hold");
        api().moveVolumes(move);
        await("the task is stopping", () -> operation(move).getStep() == VolumeOperation.Step.STOPPED);
        cluster.whileStopped(1, () -> hosts.in(2, "killed", "rm hold"));
        await("the next leader ends the move", () -> operation(move).getStep() == VolumeOperation.Step.ENDED);
        assertThat(operation(move).getError()).isEmpty();
        assertThat(hosts.in(3, "killed", "md5sum large; cat ends count"))
                .startsWith(hosts.in(2, "killed", "md5sum large; cat ends count"));
        awaitNextAnswer();
        Files.createFile(dir.resolve("stop"));
        assertThat(Files.readAllLines(dir.resolve("counts"))).as("the client never gets older data")
                .map(Integer::valueOf).isSorted();
    }

    private void awaitNextAnswer() throws IOException {
        long before = Files.size(dir.resolve("counts"));
        await("the client gets an answer", () -> Files.size(dir.resolve("counts")) > before);
    }

    @Test
    void aTaskWaitsOverAnOutageOfItsMachineAndFindsItsData() throws Throwable {
        Task before = writer(2, "waits", "");
        hosts.in(2, "waits", "echo confirmed >row");
        hosts.osmia("cluster update --heartbeat-period 5s");
        cluster.whileStopped(2, () -> {}); // a new session has the new period at once

        cluster.whileStopped(2, () -> {
            hosts.engine(2).post("/containers/" + before.getStatus().getContainer().getContainerId() + "/kill", "");
            hosts.awaitOutput("status", "tasks are on nodes that are down: n2");
            hosts.osmia("cluster update --heartbeat-period " + VolumesIT.HEARTBEAT);
        });

        assertThat(cluster.hostOf(hosts.task("waits", before))).isEqualTo(2);
        assertThat(hosts.osmia("task exec waits.1 cat /data/row")).isEqualTo("confirmed\n");
        assertThat(hosts.engine(1).get("/volumes") + hosts.engine(3).get("/volumes")).doesNotContain("waits");
    }

    @Test
    void aDrainAsksBeforeATaskWaitsForItsDataUnlessTheLabelHasAnswered() throws Exception {
        Task asking = writer(2, "asking", "");
        Task bound = writer(2, "bound", " --volume-policy stay");
        assertThat(cluster.manager().cli("cluster", "what-if", "--any-one-down").out()).contains("asking");
        assertThat(hosts.refusal("node drain n2")).contains("node n2 has the data of asking, which", "--move-volumes");

        hosts.osmia("node drain --allow-unavailable n2");

        hosts.awaitOutput("task why asking.1", "the task waits for its volume asking on node n2");
        hosts.awaitOutput("task why bound.1", "the task waits for its volume bound on node n2");
        hosts.osmia("volume release bound.1");
        assertThat(cluster.hostOf(hosts.task("bound", bound))).isNotEqualTo(2);
        hosts.osmia("node activate n2");
        assertThat(cluster.hostOf(hosts.task("asking", asking))).isEqualTo(2);
        assertThat(hosts.osmia("task exec asking.1 cat /data/note")).isEqualTo("asking\n");
        assertThat(status()).doesNotContain("without its data", "missing its data");
    }

    @Test
    @LongTest
    void afterAPowerCutOfAllMachinesTheDataAreThere() throws Exception {
        startTraefik();
        List<Task> tasks = List.of(writer(2, "db2", route("db2")), writer(3, "db3", route("db3")), hosts.task("edge"));
        for (int host = 1; host <= 3; host++) {
            cluster.on(host).kill();
            hosts.engine(host).kill();
        }
        tasks.forEach(
                task -> ProcessHandle.of(task.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly());

        // The manager's machine has room and is first; the other nodes start before their engines.
        hosts.engine(1).run();
        for (int host = 1; host <= 3; host++) {
            Node node = cluster.on(host);
            long sessions = HostCluster.sessions(node);
            node.launch();
            await("node " + host + " is back", () -> HostCluster.sessions(node) > sessions);
        }
        for (int host : List.of(2, 3)) {
            hosts.engine(host).run();
            assertThat(cluster.hostOf(hosts.task("db" + host, tasks.get(host - 2)))).isEqualTo(host);
            await("the client reads the note", () -> cluster.hosts()
                    .get("http://" + cluster.hosts().address(1) + ":8080/note?db=db" + host)
                    .equals("db" + host + "\n"));
        }
    }

    private static String route(String name) {
        return (" --network front --label traefik.enable=true --label traefik.http.routers.%1$s.rule=Query(`db`,`%1$s`)"
                + " --label traefik.http.services.%1$s.loadbalancer.server.port=80").formatted(name);
    }

    private String status() throws Exception {
        return cluster.manager().cli("status").out().replaceAll("\\s+", " ");
    }

    private LocalVolumesGrpc.LocalVolumesBlockingStub api() {
        return LocalVolumesGrpc.newBlockingStub(cluster.manager().channel());
    }

    private VolumeOperation operation(SlotVolumesRequest move) {
        return api().listSlotVolumes(ListSlotVolumesRequest.newBuilder().setServiceId(move.getServiceId()).build())
                .getSlots(0).getOperation();
    }
}
