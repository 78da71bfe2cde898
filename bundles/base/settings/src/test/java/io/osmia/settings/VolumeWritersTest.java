package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeWritersTest {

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
    void onlyReplicasThatBeginToShareGetANote() {
        VolumeWriters single = writers("data", 1);
        assertThat(writers("data", 2).sharingNote(single).orElseThrow()).contains("share volume data",
                "run on one node");
        assertThat(writers("data", 3).sharingNote(writers("data", 2))).isEmpty();
        assertThat(writers("data-{{.Task.Slot}}", 2).sharingNote(single)).isEmpty();
        assertThat(writers("data", 2, "osmia.volumes.writers", "several").sharingNote(single)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"/data, true", "/tmp, false", "/var/cache/nginx/, false", "/var/log, false", "/run/app, false",
        "/var/lib/db, true",
        "/tmpdata, true", "/var/logs, true", "/tmp/../data, true"})
    void aScratchTargetIsDataOnlyWithStay(String target, boolean isData) {
        Mount mount = Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("files").setTarget(target).build();
        assertThat(VolumePolicy.AUTOMATIC.keeps(mount)).isEqualTo(isData);
        assertThat(VolumePolicy.STAY.keeps(mount)).isTrue();
        assertThat(VolumePolicy.DISPOSABLE.keeps(mount)).isFalse();
    }

    @Test
    void aFolderCountsAndASocketNever() {
        assertThat(writers("/srv//db/", 1).names()).containsExactly("/srv/db");
        assertThat(writers("/srv/db", 1, "osmia.volumes", "disposable").stopsFirst()).isFalse();
        assertThat(writers("/var/run/docker.sock", 1, "osmia.volumes", "stay").stopsFirst()).isFalse();
    }
}
