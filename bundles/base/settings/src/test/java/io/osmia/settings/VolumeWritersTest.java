package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeWritersTest {

    private static final ServiceSpec NEW = ServiceSpec.getDefaultInstance();

    private static ServiceSpec spec(String source, int replicas, String... labels) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getReplicatedBuilder().setReplicas(replicas);
        spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setSource(source)
                .setType(source.startsWith("/") ? Mount.Type.BIND : Mount.Type.VOLUME);
        for (int i = 0; i < labels.length; i += 2) {
            spec.getAnnotationsBuilder().putLabels(labels[i], labels[i + 1]);
        }
        return spec.build();
    }

    private static VolumeWriters writers(String source, int replicas, String... labels) {
        return VolumeWriters.of(spec(source, replicas, labels), List::of);
    }

    @Test
    void onlyANewSecondWriterGetsAWarning() {
        assertThat(writers("data", 2).secondWriter(spec("data", 1)).orElseThrow()).contains("replicas", "volume data");
        assertThat(writers("data", 1, "osmia.update.order", "blue-green").secondWriter(NEW).orElseThrow())
                .contains("blue-green");
        assertThat(writers("data", 3).secondWriter(spec("data", 2))).isEmpty();
        assertThat(writers("data-{{.Task.Slot}}", 2).secondWriter(NEW)).isEmpty();
        assertThat(writers("data", 2, "osmia.volumes.writers", "several").secondWriter(NEW)).isEmpty();
    }

    @Test
    void aFolderCountsWithStayAndASocketNever() {
        assertThat(writers("/srv//db/", 1, "osmia.volumes", "stay").names()).containsExactly("/srv/db");
        assertThat(writers("/srv/db", 1).stopsFirst()).isFalse();
        assertThat(writers("/var/run/docker.sock", 1, "osmia.volumes", "stay").stopsFirst()).isFalse();
    }
}
