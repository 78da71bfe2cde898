package io.osmia.network.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.ListeningPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YieldedPortsTest {

    private static final Set<ListeningPort> SSH = Set.of(new ListeningPort("tcp", 22, ""));
    private static final long RESTART = YieldedPorts.RESTART.toNanos();

    @TempDir
    private Path dir;

    private static List<PortPublication> served(String... backends) {
        return List.of(new PortPublication("s_a", List.of(new Port("tcp", 22, 22, false)), List.of(backends)));
    }

    private YieldedPorts afterSighting(String... backends) throws IOException {
        YieldedPorts yielded = new YieldedPorts(dir.resolve("yielded"));
        yielded.update(served(backends), SSH, 0);
        return yielded;
    }

    private static Set<ListeningPort> withoutProgram(YieldedPorts yielded, long now, List<PortPublication> publications)
            throws IOException {
        yielded.update(publications, Set.of(), now);
        return yielded.ports();
    }

    @Test
    void aProgramKeepsItsPortForTheTimeOfARestart() throws IOException {
        YieldedPorts yielded = afterSighting("a", "b");

        assertThat(withoutProgram(yielded, 1, served())).isEqualTo(SSH);
        assertThat(withoutProgram(yielded, RESTART - 1, served("b", "c"))).isEqualTo(SSH);
        assertThat(withoutProgram(yielded, RESTART, served("b", "c"))).isEmpty();
    }

    @Test
    void aServiceWithOnlyNewTasksTakesAFreePortAtOnce() throws IOException {
        assertThat(withoutProgram(afterSighting(), 1, served("a"))).isEmpty();
        assertThat(withoutProgram(afterSighting("a"), 1, served("b"))).isEmpty();
    }

    @Test
    void afterARebootTheProgramHasTimeToStart() throws IOException {
        afterSighting("a");
        YieldedPorts rebooted = new YieldedPorts(dir.resolve("yielded"));

        assertThat(withoutProgram(rebooted, 5 * RESTART, served("b"))).isEqualTo(SSH);
        assertThat(withoutProgram(rebooted, 5 * RESTART, List.of())).isEmpty();
    }
}
