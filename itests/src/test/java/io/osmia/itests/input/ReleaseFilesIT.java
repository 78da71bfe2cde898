package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.VendorProject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the profile {@code release}, without the rest of the build. */
@LongTest
class ReleaseFilesIT {

    private static final Path FILES = Distribution.HOME.resolveSibling("release");

    /** Runs a script as an ordinary user of that system, with the test's folder as {@code /mnt}. No process outlives it. */
    private static final String ENTER = """
            ip link set lo up; mount --bind . "$0/mnt"; mount --rbind /dev "$0/dev"; mount -t proc proc "$0/proc"; mount -t tmpfs none "$0/tmp"
            chroot --userspec=nobody:nogroup "$0" env -i HOME=/tmp PATH=/mnt/osmia/bin:/usr/bin sh -ec "$1"
            """;

    @TempDir(factory = OnDisk.class)
    Path dir;

    private String sh(String script, String... words) throws Exception {
        Distribution.Result result = Distribution.run(Map.of("FILES", FILES.toString()), Stream.concat(
                Stream.of("unshare", "--mount", "--net", "--pid", "--kill-child", "--wd", dir.toString(), "sh", "-ec",
                        script),
                Stream.of(words)).toList(), Node.SOON);
        assertThat(result.code()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    @Test
    void eachFileHasItsChecksumAndTheListHasTheLibrariesInsideOfBundles() throws Exception {
        assertThat(sh("cd $FILES; sha256sum -c SHA256SUMS; cmp *.deb ../osmia.deb")).hasLineCount(5);
        assertThat(sh("grep '\"purl\"' $FILES/*.cdx.json"))
                .contains("/ratis-server@", "/netty-handler@", "/okio", "/preact@", "/org.apache.felix.framework@")
                .doesNotContain("junit");
    }

    @Test
    void theArchiveWithJavaRunsQuickstartAndAVendorsStrategy() throws Exception {
        sh("tar -xzf $FILES/*-linux-*.tar.gz; tar -xzf $FILES/*-maven.tar.gz; cp osmia/VERSION .; chmod 755 .");
        Path project = VendorProject.buildArchetype(dir, List.of("strategy"), dir, dir);
        Files.copy(project.resolve("strategy/target/sample-strategy.jar"), dir.resolve("sample.jar"));

        assertThat(sh(ENTER, Prepared.debian12().toString(), """
                test ! -e /usr/lib/jvm
                osmia version
                /mnt/osmia/java/bin/java -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0 -version
                osmia quickstart
                grep -q node.aot /proc/[0-9]*/maps 2>/dev/null
                osmia plugin install /mnt/sample.jar
                osmia service scale --wait hello=5
                osmia service ls
                osmia quickstart --stop
                """)).contains("osmia version " + Distribution.version(dir), "1.0.0 is active", "5/5");
    }
}
