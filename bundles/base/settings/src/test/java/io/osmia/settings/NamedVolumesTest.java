package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedVolumesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''     | bind           | /srv/db/               | /srv/db
            local  | rw,rbind       | /srv/db-{{.Task.Slot}} | /srv/db-2
            local  | bind           | /run/app               | ''
            local  | addr=bind.test | :/export               | ''
            plugin | bind           | /srv/db                | ''
            """)
    void aVolumeThatBindsAFolderIsThatFolder(String driver, String options, String device, String expected) {
        Task.Builder task = Task.newBuilder().setSlot(2);
        task.getSpecBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME).setSource("data")
                .setTarget("/data")
                .getVolumeOptionsBuilder().getDriverConfigBuilder().setName(driver).putOptions("o", options)
                .putOptions("device", device);

        assertThat(String.join(",", NamedVolumes.written(task.build()))).isEqualTo(expected);
    }
}
