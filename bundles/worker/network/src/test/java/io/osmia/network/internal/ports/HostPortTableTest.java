package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.network.internal.ports.HostPortTable.PortInUseException;
import io.osmia.wire.osmia.TaskHostPorts;
import io.osmia.wire.swarmkit.PortConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostPortTableTest {

    @TempDir
    private Path dir;

    private HostPortTable table() {
        return new HostPortTable(dir, port -> port.published() != 22 && port.published() != 61_000);
    }

    private static TaskHostPorts ports(int... published) {
        TaskHostPorts.Builder ports = TaskHostPorts.newBuilder().setAddress("10.0.0.7").setPreserveSource(true);
        IntStream.of(published).forEach(port -> ports.addPortsBuilder().setPublishedPort(port).setTargetPort(80));
        return ports.build();
    }

    @Test
    void chosenNumbersAreFreeOnesAndOutliveTheProcess() throws IOException {
        table().open("a", ports(0, 61_001, 0), List.of());
        HostPortTable next = table();
        next.load(Set.of("a", "b"));
        next.open("a", ports(0, 61_001, 0), next.publications());
        assertThat(next.of("a")).extracting(PortConfig::getPublishedPort).containsExactly(61_002, 61_001, 61_003);
        assertThat(next.close("a")).isTrue();
        assertThat(next.publications()).isEmpty();
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void aTaskWaitsForAnotherTaskButNotForAProgram() throws IOException {
        HostPortTable table = table();
        table.open("a", ports(80), List.of());
        assertThatThrownBy(() -> table.open("b", ports(80), table.publications()))
                .isNotInstanceOf(PortInUseException.class)
                .hasMessageContaining("80/tcp");
        assertThatThrownBy(() -> table.open("b", ports(22), table.publications()))
                .isInstanceOf(PortInUseException.class);
        assertThat(table.of("b")).isEmpty();
    }
}
