package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.cluster.PluginJars;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Changes of both engines' executors on all nodes. Whether or not one succeeds, no task restarts and no request fails. */
final class PluginChanges {
    private static final String CONTAINERS = "docker ps -q";

    private PluginChanges() {}

    static void swap(GuideCluster cluster, Machine machine) throws Exception {
        withoutEffectOnTasks(cluster, machine, () -> {
            for (Engine engine : Engine.values()) {
                machine.sh(update(jar(cluster, engine, "8.0.0")));
            }
            assertThat(cluster.onAll("osmia plugin ls"))
                    .filteredOn(line -> line.matches("(docker|podman) .* active .*"))
                    .hasSize(6).allMatch(line -> line.contains("8.0.0"));
        });
    }

    static void setBadValues(GuideCluster cluster, Machine machine) throws Exception {
        withoutEffectOnTasks(cluster, machine, () -> {
            assertThat(refusal(machine, "osmia plugin set docker pull=if-missing")).contains("if-missing");
            assertThat(refusal(machine, "osmia plugin set podman network=slirp")).contains("slirp");
        });
    }

    static void installBrokenJars(GuideCluster cluster, Machine machine) throws Exception {
        withoutEffectOnTasks(cluster, machine, () -> {
            installWithout(cluster, machine, Engine.DOCKER, "DockerController");
            installWithout(cluster, machine, Engine.PODMAN, "PodmanController");
        });
    }

    private static void installWithout(GuideCluster cluster, Machine machine, Engine engine, String type)
            throws Exception {
        Path jar = jar(cluster, engine, "9.0.0");
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.delete(entries.getPath("io/osmia/executor", engine.id, "internal", type + ".class"));
        }
        assertThat(refusal(machine, update(jar))).contains(type);
    }

    private static Path jar(GuideCluster cluster, Engine engine, String version) throws IOException {
        return Files.write(cluster.site.dir.resolve("media").resolve(engine.id + ".jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-" + engine.id + ".jar"), version));
    }

    private static String update(Path jar) {
        return "osmia plugin update --all /media/" + jar.getFileName();
    }

    /** The output of a command that has to fail. */
    private static String refusal(Machine machine, String command) throws Exception {
        return machine.sh("if " + command + " 2>&1; then exit 1; fi");
    }

    private static void withoutEffectOnTasks(GuideCluster cluster, Machine machine, Site.Action change)
            throws Exception {
        List<String> containers = cluster.onAll(CONTAINERS);
        change.run();
        cluster.awaitWhole();
        assertThat(cluster.onAll(CONTAINERS)).hasSameElementsAs(containers);
        // Each node still starts a task, and sees its end.
        cluster.afterEvent(() -> machine.sh("osmia service rm probe"));
        machine.sh("osmia service create --name probe --mode global-job --network bridge --wait nginx:alpine true");
        assertThat(cluster.onAll("docker ps -aq -f name=probe")).hasSameSizeAs(cluster.machines);
        cluster.clients.assertNoRequestFailed(cluster.machines);
        cluster.clients.assertNoWriteFailed();
    }
}
