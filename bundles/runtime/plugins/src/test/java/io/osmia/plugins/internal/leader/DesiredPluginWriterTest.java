package io.osmia.plugins.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.TestJars;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RemovePluginRequest;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesiredPluginWriterTest {

    private static final PluginRollout ROLLBACK = PluginRollout.newBuilder()
            .setSymbolicName("test.spread")
            .setRollback(RollbackPluginRequest.newBuilder().setName("spread"))
            .build();

    @TempDir
    Path dir;

    private final DesiredInMemory desired = new DesiredInMemory();
    private final DesiredPluginWriter wishes = desired.wishes();

    private void installed(String version) throws Exception {
        assertThat(wishes.installed(jar(version), false)).isEmpty();
    }

    /** The jar of a version. It is built only once, because its bytes contain the time of the build. */
    private PluginJar jar(String version) throws Exception {
        Path file = dir.resolve(version + ".jar");
        return JarReader.read(Files.exists(file) ? file : Files.write(file, TestJars.jar(version)), false);
    }

    private void rolledBackTo(String... versions) throws Exception {
        Set<String> digests = new HashSet<>();
        for (String version : versions) {
            digests.add(jar(version).digest());
        }
        wishes.changed(ROLLBACK, digests);
    }

    private String wish() {
        DesiredPlugin only = desired.list().getFirst();
        return only.getWish() + " " + only.getVersion();
    }

    @Test
    void theLastChangeCounts() throws Exception {
        installed("1.0.0");
        assertThat(wish()).isEqualTo("INSTALLED 1.0.0");
        DesiredPlugin before = desired.list().getFirst();
        installed("1.0.0");
        assertThat(desired.list()).as("the same jar again").containsExactly(before);
        installed("2.0.0");
        assertThat(wish()).isEqualTo("INSTALLED 2.0.0");
        // No node has the plugin any more, so the command does not know its bundle's symbolic name.
        wishes.changed(PluginRollout.newBuilder()
                .setSymbolicName("spread")
                .setRemove(RemovePluginRequest.newBuilder().setName("spread"))
                .build(), Set.of());
        assertThat(wish()).isEqualTo("REMOVED 2.0.0");
        rolledBackTo("2.0.0");
        assertThat(wish()).isEqualTo("INSTALLED 2.0.0");
    }

    @Test
    void aRollbackLeadsToTheJarBeforeIfTheClusterHadOne() throws Exception {
        installed("1.0.0");
        installed("2.0.0");
        wishes.changed(ROLLBACK, Set.of());
        rolledBackTo("2.0.0");
        assertThat(wish()).as("of a rollout that was stopped").isEqualTo("INSTALLED 2.0.0");
        rolledBackTo("1.0.0", "0.9.0");
        assertThat(wish()).isEqualTo("INSTALLED 1.0.0");
        rolledBackTo("2.0.0");
        assertThat(wish()).isEqualTo("INSTALLED 2.0.0");
        rolledBackTo("0.9.0");
        assertThat(wish()).as("one that only the nodes know").startsWith("NONE");
    }

    @Test
    void whatWasNeverInstalledOnAllNodesIsNotRemembered() throws Exception {
        rolledBackTo("1.0.0");
        assertThat(desired.list()).isEmpty();
    }
}
