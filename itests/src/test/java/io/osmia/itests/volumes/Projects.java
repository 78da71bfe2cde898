package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Release;
import io.osmia.model.TaskFacts;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** The folders of a user's projects on the first machine, and the release whose commands the user gives there. */
final class Projects {

    private final VolumeHosts hosts;
    private final Path dir;
    private Path home;

    Projects(VolumeHosts hosts, Path dir, Release release) {
        this.hosts = hosts;
        this.dir = dir;
        this.home = release.home();
    }

    Path home() {
        return home;
    }

    void useThisRelease() {
        home = Distribution.HOME;
    }

    /** Runs the commands in a project's folder, and waits until exactly these services have other tasks. */
    void run(String project, String commands, int exitCode, String... replaced) throws Exception {
        Map<String, Set<String>> before = tasks();
        shell(project).sh(exitCode, commands);
        Awaitility.await(commands).atMost(Node.SOON).untilAsserted(() -> {
            Map<String, Set<String>> after = tasks();
            assertThat(after.keySet()).containsAll(before.keySet())
                    .filteredOn(service -> !after.get(service).equals(before.get(service)))
                    .containsExactlyInAnyOrder(replaced);
        });
    }

    Map<String, Set<String>> tasks() {
        return hosts.cluster().manager().tasks().stream().filter(TaskFacts::isAlive).collect(Collectors.groupingBy(
                task -> task.getServiceAnnotations().getName(), Collectors.mapping(Task::getId, Collectors.toSet())));
    }

    ProjectShell shell(String project) {
        return new ProjectShell(hosts, 1, dir.resolve(project), home);
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }
}
