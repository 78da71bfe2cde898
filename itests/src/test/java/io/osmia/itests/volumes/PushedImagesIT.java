package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image comes from the engine of a user's machine, which is no node. */
@LongTest
@ExtendWith(NodeLogs.class)
class PushedImagesIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aNodeThatReturnsRunsTheImageThatWasPushedMeanwhile(int late) throws Throwable {
        try (VolumeHosts hosts = new VolumeHosts(dir, 3); PrivateDocker laptop = PrivateDocker.start()) {
            HostCluster cluster = hosts.start();
            assertThat(push(hosts, laptop, "first")).isEqualTo("n1: copied\nn2: copied\nn3: copied\n");
            hosts.create("shop", "--wait --constraint node.hostname==n" + late, "shop",
                    "trap exit TERM; sleep 9999 & wait");
            Task first = hosts.task("shop");

            cluster.whileStopped(late, () -> {
                assertThat(push(hosts, laptop, "second")).contains("n1: copied", "n" + late + ": skipped");
                hosts.osmia("service update --force --detach shop");
            });

            assertThat(hosts.osmia("task exec " + hosts.task("shop", first).getId() + " cat /word"))
                    .isEqualTo("second");
            assertThat(hosts.osmia("service ps shop")).doesNotContainIgnoringCase("rejected");
        }
    }

    private String push(VolumeHosts hosts, PrivateDocker laptop, String word) throws Exception {
        Images images = new Images(laptop, dir);
        images.build("shop", Files.writeString(images.with("shop").resolve("word"), word).getParent(), "sh");
        return hosts.osmia("image push --engine " + laptop.socket() + " shop");
    }
}
