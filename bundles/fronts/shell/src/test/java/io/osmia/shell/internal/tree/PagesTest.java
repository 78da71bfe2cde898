package io.osmia.shell.internal.tree;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Man pages and completions. */
class PagesTest {

    /** A script that runs bash's completion, as if Tab were pressed after the words. */
    private static final String TAB = """
            . bash-completion/completions/osmia
            compopt() { :; }
            COMP_WORDS=("$@")
            COMP_CWORD=$(($# - 1))
            _complete_osmia
            echo "${COMPREPLY[@]}"
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        new PageWriter(folder).write();
    }

    private String page(String command) throws IOException {
        return Files.readString(folder.resolve("man/man1/" + command + ".1"));
    }

    private String tab(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of("bash", "-c", TAB, "bash"));
        command.addAll(List.of(words));
        Process bash = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void eachCommandHasAPage() throws IOException {
        assertThat(page("osmia-service-create").lines()).contains(
                "osmia\\-service\\-create \\- Create a service and print its id",
                "\\fB\\-\\-replicas\\fR \\fIN\\fR",
                "\\fBosmia\\-service\\fR(1)");
        assertThat(page("osmia-service").lines()).contains("\\fBosmia\\-service\\-create\\fR(1)");
        assertThat(page("osmia").lines()).contains("\\fBosmia\\-service\\fR(1)");
    }

    @Test
    void aNodeHasTheFlagsOfTheLauncher() throws IOException {
        assertThat(page("osmia-node").lines()).containsSubsequence(
                "\\fB\\-\\-state\\-dir\\fR \\fIDIR\\fR",
                "Directory of this node's state; short flag: \\-d.",
                "\\fB\\-\\-advertise\\-remote\\-api\\fR \\fIHOST:PORT\\fR",
                "Address that other nodes use for the remote API.",
                "\\fB\\-\\-autolock\\fR");
    }

    @Test
    void bashCompletesCommandsAndFlags() throws IOException {
        assertThat(tab("osmia", "service", "cr")).isEqualTo("create");
        assertThat(tab("osmia", "service", "create", "--replicas-m")).isEqualTo("--replicas-max-per-node");
        assertThat(tab("osmia", "node", "--state")).isEqualTo("--state-dir");
        assertThat(tab("osmia", "cluster", "join-token", "w")).isEqualTo("worker");
    }

    @Test
    void fishGetsTheSame() throws IOException {
        assertThat(Files.readAllLines(folder.resolve("fish/vendor_completions.d/osmia.fish"))).contains(
                "complete -c osmia -n '__osmia_behind = service' -a create -d 'Create a service and print its id'",
                "complete -c osmia -n '__osmia_behind node' -l state-dir -r -F -a '(__osmia_names)' -d 'Directory of this node\\'s state; short flag: -d.'");
    }
}
