package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ansible and OpenTofu make networks, volumes and containers on Docker and on Podman, and change nothing in a second run. On
 * demand: the property names a folder with conda-forge's {@code opentofu} and {@code terraform-provider-docker}.
 */
@EnabledIfSystemProperty(named = "osmia.tofu", matches = ".+")
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ContainerToolsIT {

    private static final Path FILES = Path.of("src/test/resources/container-tools");

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static OneHost host;

    @BeforeAll
    static void twoMachines() throws Exception {
        cluster = new HostCluster(dir, 2);
        host = OneHost.start(cluster, dir);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void ansibleChangesNothingInItsSecondRun(int node) throws Exception {
        Wanted.command("ansible-playbook", "ansible");
        String play =
                "LC_ALL=C.UTF-8 ANSIBLE_HOME=" + dir.resolve("ansible") + " ansible-playbook --diff -e 'host=" + node
                        + " image=" + image(node) + " ansible_python_interpreter=/usr/bin/python3' "
                        + FILES.resolve("playbook.yml");

        assertThat(host.docker().sh(play)).contains("changed=6");
        assertThat(host.docker().sh(play)).contains("ok=6", "changed=0");
        awaitServing("ansible" + node, node, 8071);
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void openTofuPlansNoChangeAfterItsFirstRun(int node) throws Exception {
        Path tools = Path.of(System.getProperty("osmia.tofu")).toRealPath();
        Path module = Files.createDirectory(dir.resolve("tofu" + node));
        Files.copy(FILES.resolve("main.tf"), module.resolve("main.tf"));
        String tofu = "TF_CLI_ARGS=-no-color TF_VAR_host=" + node + " TF_VAR_image=" + image(node) + " "
                + tools.resolve("bin/tofu") + " -chdir=" + module;
        DockerHost docker = host.docker();

        docker.sh(tofu + " init -plugin-dir=" + tools.resolve("plugins"));
        assertThat(docker.sh(tofu + " apply -auto-approve")).contains("5 added");
        assertThat(docker.sh(tofu + " plan")).contains("No changes.");
        awaitServing("tofu" + node, node, 8072);
        assertThat(docker.sh(tofu + " destroy -auto-approve")).contains("5 destroyed");
    }

    /** Each engine has imported the image itself, so its name stands for two ids. */
    private static String image(int node) throws Exception {
        return host.engine(node).sh("docker image inspect -f {{.Id}} " + OneHost.IMAGE);
    }

    private static void awaitServing(String prefix, int node, int port) {
        await("the published port answers", () -> cluster.hosts()
                .ask(cluster.hosts().client(), cluster.hosts().address(node) + ":" + port).equals("web\n"));
        await("web reaches db", () -> host.docker()
                .attempt("docker exec " + prefix + "-web nc " + prefix + "-db 80").out().equals("db\n"));
    }
}
