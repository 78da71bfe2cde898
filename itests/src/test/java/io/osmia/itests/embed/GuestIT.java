package io.osmia.itests.embed;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link Host} in a JVM without other tests, whose threads and settings would look like those of a node. */
class GuestIT {

    private static final int ROUNDS = Integer.getInteger("osmia.embed.rounds", 2);

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** @param libraries come first on the class path */
    private Distribution.Result host(String libraries, int rounds) throws IOException, InterruptedException {
        return Distribution.run(Map.of(), List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:SoftRefLRUPolicyMSPerMB=0",
                "-XX:MarkSweepDeadRatio=0", // otherwise a collection may leave gaps, which count as objects
                // gRPC's pools on the heap keep 2 MiB for each arena, from a first use that may come in any round.
                "-Dio.netty.allocator.numHeapArenas=0",
                "-Dorg.apache.ratis.thirdparty.io.netty.allocator.numHeapArenas=0",
                "--add-opens=java.base/java.lang=ALL-UNNAMED", "-Djdk.net.hosts.file=/etc/hosts",
                "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider",
                "-Dorg.slf4j.simpleLogger.logFile=System.out",
                "-Dorg.slf4j.simpleLogger.log.org.apache.ratis=off",
                "-cp", Path.of("target", libraries).toAbsolutePath() + ":" + System.getProperty("java.class.path"),
                Host.class.getName(), dir.toString(), "" + rounds),
                Duration.ofMinutes(5).plusSeconds(10L * rounds));
    }

    /** One JVM serves both purposes, because all other tests run with Osmia's versions of the libraries. */
    @Test
    void nodesWorkWithTheLibrariesAndTheLogOfTheProgramAndLeaveNothingBehind() throws Exception {
        Distribution.Result result = host("host-libraries/*", ROUNDS);

        assertThat(result.code()).as(result.err() + result.out()).isZero();
        assertThat(result.out())
                .contains("host-libraries/grpc-api-", "host-libraries/netty-transport-",
                        "host-libraries/protobuf-java-")
                .contains("INFO io.osmia.node.internal.NodeLoop - node: ready");
        result.out().lines().filter(line -> line.contains("Leftovers")).forEach(System.out::println);
    }

    @ParameterizedTest
    @CsvSource({"netty-common-4.1.124.Final.jar, needs netty 4.2", "protobuf-java-3.25.5.jar, do not work with"})
    void aLibraryThatIsTooOldIsNamed(String jar, String text) throws Exception {
        assertThat(host("too-old/" + jar, 0).err()).contains("NodeException", text, jar);
    }
}
