package io.osmia.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.stack.Stack;
import io.osmia.stack.model.StackException;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadedFilesTest {

    private final MemoryLease memory = MemoryBudget.PROCESS.lease(MemoryShare.OPERATORS);

    @AfterEach
    void release() {
        memory.close();
    }

    @Test
    void noKeyReadsAFileOfThisMachine(@TempDir Path dir) throws IOException {
        Path local = Files.writeString(dir.resolve("local"), "A=b\n");
        for (String file : List.of("services: {a: {image: x, env_file: %s}}",
                "services: {a: {extends: {file: %s, service: b}}}",
                "{services: {a: {image: x}}, secrets: {s: {file: %s}}}",
                "{services: {a: {image: x}}, configs: {s: {file: %s}}}")) {
            for (Path path : List.of(local, Path.of("").toAbsolutePath().relativize(local))) {
                assertThatThrownBy(() -> read(file.formatted(path), Map.of())).isInstanceOf(StackException.class)
                        .hasMessageContainingAll("stack.yml, line 1", "it was not uploaded");
            }
        }
        assertThat(environment("env_file: [{path: " + local + ", required: false}]", Map.of())).isEmpty();
    }

    @Test
    void variablesComeOnlyFromThePage() {
        assertThat(environment("environment: ['A=${PATH:-unset}', 'B=$GIVEN'], env_file: conf/more.env",
                Map.of(".env", "\uFEFFGIVEN=yes\r\n", "more.env", "C=uploaded\nPATH\n")))
                .containsExactly("A=unset", "B=yes", "C=uploaded");
    }

    @Test
    void twoPathsDoNotShareOneUpload() {
        assertThatThrownBy(() -> environment("env_file: [a/env, b/env]", Map.of("env", "A=b")))
                .hasMessageContaining("a/env has the same name");
    }

    @Test
    void aRelativeBindMountIsRefused() {
        assertThatThrownBy(() -> environment("volumes: ['./data:/data']", Map.of()))
                .hasMessageContaining("give the absolute path");
    }

    @Test
    void eachExtensionCountsAgainstTheMemory() {
        read("services:\n  base: {image: x, environment: {A: " + "x".repeat(10_000) + "}}\n"
                + IntStream.range(0, 100).mapToObj("  s%d: {extends: base}\n"::formatted).collect(Collectors.joining()),
                Map.of());

        assertThat(memory.size()).isGreaterThan(100 * 10_000);
    }

    private List<String> environment(String keys, Map<String, String> further) {
        return read("services: {a: {image: x, " + keys + "}}", further).services().getFirst().getTask().getContainer()
                .getEnvList();
    }

    private Stack read(String file, Map<String, String> further) {
        Map<String, ByteString> files = new HashMap<>(Map.of("stack.yml", ByteString.copyFromUtf8(file)));
        further.forEach((name, text) -> files.put(name, ByteString.copyFromUtf8(text)));
        return Stack.read("s", UploadedFiles.input(files, memory), _ -> {});
    }
}
