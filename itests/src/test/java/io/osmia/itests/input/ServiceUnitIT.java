package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The systemd unit in the distribution. */
class ServiceUnitIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void tasksOutliveTheServiceAndItsGroupsAreTheNodes() throws Exception {
        assertThat(Files.readAllLines(Distribution.HOME.resolve("systemd/osmia.service")))
                .contains("KillMode=process", "Delegate=yes");
    }

    /** systemd stops units in the reverse of this order. */
    @Test
    void aShutdownStopsTheNodeThenPodmansContainersAndThenTheirScopes() throws Exception {
        Path units = Distribution.HOME.resolve("systemd");
        assertThat(units.resolve("libpod-.scope.d/10-osmia.conf")).content()
                .containsPattern("\nBefore=.*osmia-podman-stop.service");
        assertThat(units.resolve("osmia-podman-stop.service")).content().contains("\nBefore=osmia.service");
        assertThat(units.resolve("osmia.service")).content().containsPattern("\nWants=.*osmia-podman-stop.service");
    }

    @Test
    void systemdUnderstandsIt() throws Exception {
        String analyze = Wanted.command("systemd-analyze", "systemd").toString();
        String text = Files.readString(Distribution.HOME.resolve("systemd/osmia.service"))
                .replace("/opt/osmia", Distribution.HOME.toString());
        Path unit = Files.writeString(dir.resolve("osmia.service"), text);

        Distribution.Result result = Distribution.run(Map.of(), List.of(analyze, "verify", unit.toString()));

        assertThat(result.code()).as(result.err()).isZero();
        // This key exists since systemd 254; older versions print a warning and ignore it.
        assertThat(result.err().lines()
                .filter(line -> line.contains("osmia.service") && !line.contains("DelegateSubgroup")))
                .isEmpty();
    }
}
