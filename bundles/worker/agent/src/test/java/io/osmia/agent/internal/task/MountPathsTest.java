package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Mount.Type;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountPathsTest {

    private static Optional<String> objection(Type type, String source, String target) {
        return MountPaths.objection(ContainerSpec.newBuilder()
                .addMounts(Mount.newBuilder().setType(type).setSource(source).setTarget(target))
                .build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BIND   | /src  | /data:ro     | target '/data:ro'
            BIND   | /src  | /data:ro,z   | target '/data:ro,z'
            BIND   | /src  | /a:b:rw      | target '/a:b:rw'
            VOLUME | vol   | /data:nocopy | target '/data:nocopy'
            TMPFS  | x     | /data:noexec | target '/data:noexec'
            BIND   | /src  | data         | target 'data'
            BIND   | /src  | ./data       | target './data'
            BIND   | src   | /data        | source 'src'
            BIND   | ./src | /data        | source './src'
            """)
    void whatCannotBeMeantIsNamed(Type type, String source, String target, String named) {
        assertThat(objection(type, source, target))
                .hasValueSatisfying(said -> assertThat(said).startsWith("mount " + named));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BIND   | /src:ro | /data
            BIND   | /src    | /dev/disk/by-path/pci-0000:00:1f.2
            BIND   | /src    | /data:rose
            VOLUME | vol     | /ro
            NPIPE  | //./pipe/docker_engine | //./pipe/docker_engine
            """)
    void everyOtherPathIsTaken(Type type, String source, String target) {
        assertThat(objection(type, source, target)).isEmpty();
    }
}
