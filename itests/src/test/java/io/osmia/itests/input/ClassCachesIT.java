package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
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

    /** Java lists the regions of a cache that it maps. The options make it map the machine code, if there is any. */
    @Test
    void theCachesHoldNoMachineCode() throws Exception {
        Distribution.Result result = Distribution.run(Map.of("OSMIA_NODE_OPTS", "-XX:+AOTAdapterCaching -Xlog:aot"),
                List.of(Distribution.launcher(), "node", "--help"));

        assertThat(result.lines().stream().filter(line -> line.contains("Mapped static")))
                .isNotEmpty().noneMatch(region -> region.contains("(Code)"));
    }

    @Test
    @LongTest
    @EnabledOnOs(architectures = "amd64")
    void theCachesWorkOnACpuWithoutAvx(@TempDir(factory = OnDisk.class) Path emulated) throws Exception {
        Wanted.command("qemu-x86_64-static", "qemu-user-static");
        String java = Distribution.run(Map.of("OSMIA_PRINT_JAVA", "1"), List.of(Distribution.launcher())).out().strip();
        Files.copy(Path.of(java, "release"), emulated.resolve("release"));
        Path program = Files.writeString(Files.createDirectory(emulated.resolve("bin")).resolve("java"), """
            #!/bin/sh
            cd '%s' && exec qemu-x86_64-static -cpu Westmere '%s/bin/java' -XX:AOTMode=on "$@"
            """.formatted(emulated, java));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

        for (String command : List.of("node", "service")) {
            Distribution.Result result = Distribution.run(Map.of("OSMIA_JAVA_HOME", emulated.toString()),
                    List.of(Distribution.launcher(), command, "--help"), Node.SOON);
            assertThat(result.code()).as("%s", result).isZero();
        }
    }
}
