package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 4.9.8: Compose projects that write the same data. All run on the first machine. */
abstract class SharingCases {

    private final VolumeHosts hosts;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    SharingCases(VolumeHosts hosts) {
        this.hosts = hosts;
    }

    @Test
    void projectsShareAFolderAFileAndAnExternalVolumeButARenamedServiceWaits() throws Exception {
        hosts.engine(1).post("/volumes/create", "{\"Name\": \"library\"}");
        String mounts = "%s:/media, %s:/list, library:/library".formatted(dir.resolve("media"),
                Files.writeString(dir.resolve("list.txt"), "x"));
        up("player", "player", "app", mounts);
        hosts.task("player_app");

        assertThat(up("loader", "loader", "app", mounts)).contains("player_app", "/media", "/list.txt", "library")
                .doesNotContain("service rm");
        hosts.task("loader_app");

        assertThat(up("loader", "loader", "renamed", mounts)).contains("service rm loader_app")
                .doesNotContain("for separate data", "service rm player_app");
        hosts.awaitOutput("task why loader_renamed.1", "service loader_app, which is not in its Compose file");
    }

    @Test
    void theFolderOfAProjectIsSharedWithANeighbourButNotWithItsSecondStack() throws Exception {
        Files.writeString(Files.createDirectories(dir.resolve("wiki/pages")).resolve("first"), "x");
        up("wiki", "wiki", "app", "./pages:/pages");
        hosts.task("wiki_app");

        assertThat(up("search", "search", "app", "../wiki/pages:/pages")).doesNotContain("service rm");
        hosts.task("search_app");

        assertThat(up("wiki", "twin", "app", "./pages:/pages")).contains("for separate data", "service rm wiki_app")
                .doesNotContain("service rm search_app");
        hosts.awaitOutput("task why twin_app.1", "service wiki_app, which is not in its Compose file");
    }

    @Test
    void aTaskStartsBesideAnotherProjectUnderComposeButNotBesideItsOwn() throws Exception {
        String photos = Files.createDirectory(dir.resolve("photos")) + ":/photos";
        underCompose("camera", dir.resolve("camera"), photos);
        underCompose("alias", dir.resolve("album"), photos);

        assertThat(up("album", "album", "app", photos)).contains("Compose project camera of your engine also writes");
        hosts.awaitOutput("status", "until container alias has stopped");
        underCompose("album", dir.resolve("moved"), photos);
        hosts.engine(1).delete("/containers/alias?force=1");
        hosts.awaitOutput("status", "until container album has stopped");
        hosts.engine(1).delete("/containers/album?force=1");

        hosts.task("album_app");
        hosts.engine(1).delete("/containers/camera?force=1");
    }

    private void underCompose(String project, Path folder, String mount) throws Exception {
        hosts.engine(1).post("/containers/create?name=" + project, """
                {"Image": "%s", "Cmd": ["sleep", "9999"], "HostConfig": {"NetworkMode": "none", "Binds": ["%s"]},
                 "Labels": {"com.docker.compose.project": "%s", "com.docker.compose.project.working_dir": "%s",
                            "com.docker.compose.container-number": "1"}}
                """.formatted(PrivateDocker.IMAGE, mount, project, folder));
        hosts.engine(1).post("/containers/" + project + "/start", "");
    }

    private String up(String folder, String stack, String service, String mounts) throws Exception {
        Path file = Files.writeString(Files.createDirectories(dir.resolve(folder)).resolve("compose.yaml"), """
                volumes: {library: {external: true}}
                services:
                  %s:
                    image: %s
                    command: sleep 9999
                    stop_signal: KILL
                    volumes: [%s]
                    deploy: {placement: {constraints: [node.hostname==n1]}}
                """.formatted(service, PrivateDocker.IMAGE, mounts));
        Distribution.Result result = CommandInJvm.run(
                Map.of("PATH", System.getenv("PATH"), "DOCKER_HOST", "unix://" + hosts.engine(1).socket(),
                        "SWARM_SOCKET", hosts.cluster().manager().stateDir() + "/osmia.sock"),
                "stack", "deploy", "--detach", "--compose", "--resolve-image", "never", "-c", file.toString(), stack);
        assertThat(result.code()).as(result.err()).isZero();
        return result.err();
    }
}
