package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import io.osmia.model.GenericResources;
import io.osmia.wire.swarmkit.TaskSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAccessLabelsTest {

    private static TaskSpec task(String label, String value) {
        TaskSpec.Builder task = TaskSpec.newBuilder();
        task.getContainerBuilder().putLabels("osmia." + label, value);
        task.getResourcesBuilder().getReservationsBuilder().addAllGeneric(GenericResources.parse("gpu=1"));
        return task.build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            devices    | /etc/shadow         | is not a device below /dev
            devices    | /dev/../etc/shadow  | is not a device below /dev
            devices    | /dev/dri/..         | is not a device below /dev
            devices    | /dev                | is not a device below /dev
            devices    | /dev/dri:x          | is not a device below /dev
            devices    | resource:fpga       | needs a reservation of the generic resource fpga
            privileged | yes                 | use true or false
            shm-size   | lots                | write it like 512m
            pid        | container:x         | use host or private
            """)
    void anInvalidLabelIsNamedWithTheCause(String label, String value, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> HostAccessLabels.of(task(label, value)))
                .withMessageContainingAll("osmia." + label, cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            devices    | /dev/ttyUSB0:/dev/m:rw | /dev/ttyUSB*     | ''          | ''
            devices    | /dev/dri, /dev/sda     | /dev/dri         | ''          | host access not allowed (/dev/sda) by the executor's setting 'allow'
            devices    | /dev/dri2              | /dev/dri         | ''          | host access not allowed (/dev/dri2) by the executor's setting 'allow'
            devices    | a.b/c=0                | *                | ''          | no support for CDI devices
            devices    | a.b/c=0                | a.b/c=*,cdi      | ''          | ''
            devices    | resource:gpu           | resource:gpu     | gpu=GPU-1   | ''
            devices    | resource:gpu           | resource:gpu     | gpu=2       | no device names for resource:gpu
            devices    | resource:gpu           | resource:gpu     | gpu=a.b/c=0 | no support for CDI devices
            privileged | true                   | pid,ipc,shm-size | ''          | host access not allowed (privileged) by the executor's setting 'allow'
            privileged | false                  | ''               | ''          | ''
            shm-size   | 1g                     | moderate-shm     | ''          | ''
            shm-size   | 1g                     | shm-size         | ''          | ''
            shm-size   | 2g                     | moderate-shm     | ''          | host access not allowed (shm-size) by the executor's setting 'allow'
            shm-size   | 1g                     | ''               | ''          | host access not allowed (shm-size) by the executor's setting 'allow'
            """)
    void aNodeGrantsOnlyItsPermissions(String label, String value, String allowed, String resources, String refusal) {
        assertThat(HostAccessLabels.of(task(label, value))
                .refusal(HostAccessLabels.entries(allowed), GenericResources.parse(resources)).orElse(""))
                .isEqualTo(refusal);
    }

    @Test
    void eachSettingOfTheMachineNeedsAPermission() {
        assertThat(ServiceSettings.TABLE.settings())
                .filteredOn(setting -> setting.ofContainer() && setting.topic().equals(ServiceSettings.MACHINE))
                .isNotEmpty().filteredOn(HostAccessLabelsTest::needsNothing).map(Setting::key)
                .as("settings that any node would grant; add them to HostAccessLabels.needed").isEmpty();
    }

    private static boolean needsNothing(Setting<?> setting) {
        return HostAccessLabels.of(task(setting.key().replace("osmia.", ""), setting.example())).needed().isEmpty();
    }
}
