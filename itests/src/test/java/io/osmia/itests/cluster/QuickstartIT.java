package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps from {@code doc/getting-started.md}. */
class QuickstartIT {

    @TempDir(factory = OnDisk.class)
    Path home;

    @AfterEach
    void stop() throws Exception {
        quickstart("--stop");
    }

    @Test
    void startsOnceShowsRealProcessesAndLeavesNothingBehind() throws Exception {
        Distribution.Result first = started();
        Path state = home.resolve("state/osmia-quickstart");
        Map<String, HostProcesses.Identity> processes = HostProcesses.live(state);
        assertThat(processes).hasSize(3);
        assertThat(processes.keySet()).allSatisfy(id -> assertThat(first.out()).contains(id));
        assertThat(first.lines()).anyMatch(line -> line.matches("http://127.0.0.1:\\d+/\\?login=\\w+"));

        Distribution.Result next = run(List.of("sh", "-ec", commands(first.out())));
        assertThat(next.code()).as(next.err()).isZero();
        assertThat(next.out()).contains("3/3", "hello scaled to 5", "hello.1");

        started();
        assertThat(HostProcesses.live(state)).containsAllEntriesOf(processes);

        assertThat(quickstart("--stop").code()).isZero();
        assertThat(state).doesNotExist();
        assertThat(HostProcesses.of(state)).isEmpty();
        assertThat(processes.values()).noneMatch(HostProcesses::isAlive);
    }

    @Test
    @LongTest
    void aKilledNodeIsStartedAgainAndTakesItsProcessesOver() throws Exception {
        started();
        Path state = home.resolve("state/osmia-quickstart");
        Map<String, HostProcesses.Identity> processes = HostProcesses.live(state);
        long pid = Long.parseLong(Files.readString(state.resolve("node.lock")).strip());
        ProcessHandle node = ProcessHandle.of(pid).orElseThrow();
        node.destroyForcibly();
        node.onExit().join();

        started();
        assertThat(HostProcesses.live(state)).isEqualTo(processes);
    }

    @Test
    void theCommandsOfTheReadmeLeaveTheProcessesAsTheyAre() throws Exception {
        started();
        Path state = home.resolve("state/osmia-quickstart");
        Map<String, HostProcesses.Identity> processes = HostProcesses.live(state);
        String section = Files.readString(Path.of("../README.md")).split("On the node of `quickstart`", 2)[1]
                .split("\n## ", 2)[0];

        Distribution.Result result = run(List.of("env", "TMPDIR=" + home,
                "PATH=" + Distribution.HOME.resolve("bin") + ":"
                        + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
                "sh", "-ec", commands(section)));

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.lines()).contains("3").last().asString().matches("\\w+ hello");
        assertThat(state.resolve("log/node.log")).content().contains("in place of another build",
                "strategy roomiest@1.0.0 is registered");
        assertThat(HostProcesses.live(state)).isEqualTo(processes);
    }

    /** The suggested commands: the indented lines. */
    private static String commands(String out) {
        return out.lines().filter(line -> line.startsWith("  ")).collect(Collectors.joining("\n"));
    }

    private Distribution.Result started() throws Exception {
        Distribution.Result result = quickstart();
        assertThat(result.code()).as(result.err()).isZero();
        return result;
    }

    private Distribution.Result quickstart(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(Distribution.launcher(), "quickstart"));
        command.addAll(List.of(words));
        return run(command);
    }

    private Distribution.Result run(List<String> command) throws Exception {
        return Distribution.run(
                Map.of("HOME", home.toString(), "XDG_STATE_HOME", home.resolve("state").toString()), command);
    }
}
