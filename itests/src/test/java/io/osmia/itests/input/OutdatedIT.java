package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code cnf/outdated}, with stand-ins for Maven, the registry and the JDK. */
class OutdatedIT {

    private static final String RUN = """
            cd ..
            cp --parents cnf/outdated distribution/src/main/sh/osmia "$0"
            cd "$0"
            mkdir bin
            for program in mvnw bin/java bin/git; do echo true >$program; done
            echo 'cat tags' >bin/skopeo
            chmod +x mvnw bin/*
            echo '{"Tags": ["25-jre", "25_36-jre", "25.0.10_7-jre", "25.0.3_9-jre", "27.0.1_8-jre"]}' >tags
            printf 'JAVA_VERSION="%s"\\n' "$1" >release
            PATH=$PWD/bin:$PATH OSMIA_JAVA_HOME=. cnf/outdated
            """;

    @ParameterizedTest
    @CsvSource({"25.0.3, Java in . 25.0.3 -> 25.0.10", "25.0.10, ''", "25.0.11, ''"})
    void aJavaIsComparedWithTheUpdatesOfItsVersion(String version, String expected,
            @TempDir(factory = OnDisk.class) Path dir) throws Exception {
        Distribution.Result result = Distribution.run(Map.of(), List.of("sh", "-ec", RUN, dir.toString(), version));

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out().strip()).isEqualTo(expected);
    }
}
