package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import io.osmia.itests.harness.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java ignores a class cache that does not fit its options or class path, and only the start time would show it. */
class ClassCachesIT {

    /** In this mode Java ends if it has no usable cache. */
    private static final Map<String, String> STRICT = Map.of("JDK_JAVA_OPTIONS", "-XX:AOTMode=on");

    @TempDir
    Path state;

    @BeforeAll
    static void cachesExist() {
        assumeTrue(Files.exists(Distribution.HOME.resolve("lib/java.release")), "the build has made no class caches");
    }

    @Test
    void eachRoleUsesItsOwnCache() throws Exception {
        assertUses("node");
        Files.createDirectory(state.resolve("certificates"));
        assertUses("worker");
        Files.createDirectory(state.resolve("raft"));
        assertUses("node");
    }

    @Test
    void commandsUseACache() throws Exception {
        Distribution.Result result = Distribution.run(STRICT, List.of(Distribution.launcher(), "--version"));

        assertThat(result.code()).as("%s", result).isZero();
    }

    private void assertUses(String cache) throws Exception {
        Distribution.Result result = Distribution.run(Map.of("OSMIA_NODE_OPTS", "-XX:AOTMode=on -Xlog:aot"),
                List.of(Distribution.launcher(), "node", "--state-dir", state.toString(), "--help"));

        assertThat(result.code()).as("%s", result).isZero();
        assertThat(result.lines()).anyMatch(line -> line.contains("Opened AOT cache") && line.contains(cache + ".aot"));
    }
}
