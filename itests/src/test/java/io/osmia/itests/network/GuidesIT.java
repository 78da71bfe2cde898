package io.osmia.itests.network;

import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.VendorProject;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.manual.ReadersTerminal;
import io.osmia.itests.manual.Transcript;
import io.osmia.wire.swarmkit.JoinTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the guides on one machine with Docker, and compares their output. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class GuidesIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;
    private static HostCluster cluster;
    private static PrivateDocker docker;

    @BeforeAll
    static void start() throws Exception {
        cluster = new HostCluster(dir, 1);
        docker = cluster.own(PrivateDocker.start());
        new Images(docker, dir).buildThoseOfTheManual();
        cluster.with("io.osmia.executor.docker.cfg", "host = " + docker.host() + "\npull = never\n").withoutPodman(1)
                .with("io.osmia.executor.process.cfg", "enabled = true\n")
                .with("io.osmia.registries.cfg", "resolve = false\n")
                .by(1, List.of("env", "JAVA_TOOL_OPTIONS=-Duser.home=" + dir)) // for the files of the sample executor
                .start(JoinTokens::getManager);
    }

    @AfterEach
    void removeServices() {
        cluster.manager().cli("stack", "rm", "shop");
        cluster.removeServices();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @LongTest
    void gettingStarted() throws Exception {
        play("getting-started.md");
    }

    @Test
    @LongTest
    void compose() throws Exception {
        play("compose.md");
    }

    @Test
    @LongTest
    void services() throws Exception {
        play("services.md");
    }

    @Test
    @LongTest
    void updates() throws Exception {
        play("updates.md");
    }

    @Test
    @LongTest
    void conditions() throws Exception {
        play("conditions.md");
    }

    @Test
    @LongTest
    void networks() throws Exception {
        Wanted.command("wg", "wireguard-tools");
        play("networks.md");
    }

    @Test
    void https() throws Exception {
        importTraefik(cluster, docker, dir);

        play("https.md");
    }

    static void importTraefik(HostCluster into, PrivateDocker engine, Path folder) throws Exception {
        Path traefik = Prepared.traefik();
        // Traefik needs the dynamic loader, which comes with env.
        Path archive = BusyboxRoot.archive(new Images(engine, folder).with("traefik", traefik.toString(), "env"));
        into.hosts().sh(1,
                "docker -H %s import -c 'ENTRYPOINT [\"%s\"]' %s traefik:v3.8".formatted(engine.host(), traefik,
                        archive));
    }

    @Test
    @LongTest
    void plugins() throws Exception {
        Path project = VendorProject.buildArchetype(dir.resolve("vendor"), List.of("executor", "constraint"));

        play("write-an-executor.md", project);
        play("developing-plugins.md", project);
    }

    private static void play(String page) throws Exception {
        play(page, Files.createDirectory(dir.resolve(page)));
    }

    private static void play(String page, Path folder) throws Exception {
        List<String> prefix = new ArrayList<>(cluster.hosts().node(1));
        prefix.addAll(List.of("env", "DOCKER_HOST=" + docker.host(), "STOREPASS=of-the-test"));
        new Transcript(Path.of("../distribution/docs", page), new ReadersTerminal(cluster.manager(), folder, prefix))
                .play(folder);
    }
}
