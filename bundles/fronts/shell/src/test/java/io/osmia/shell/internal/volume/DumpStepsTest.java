package io.osmia.shell.internal.volume;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ReplicatedService;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import org.junit.jupiter.api.Test;

class DumpStepsTest {

    @Test
    void emptiesTheVolumeThatHasTheDump() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder().setReplicated(ReplicatedService.getDefaultInstance());
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.BACKUP_COMMAND.key(),
                "pg_dumpall -f /var/lib/postgresql/data/dump.sql");
        spec.getTaskBuilder().getContainerBuilder().addMounts(volume("uploads", "/data"))
                .addMounts(volume("home", "/var/lib/postgresql")).addMounts(volume("rows", "/var/lib/postgresql/data"));
        Task task = Task.newBuilder().setSpec(spec.getTask()).build();

        assertThat(new DumpSteps(spec.build(), "db.1", task, "db.1", "id").lines())
                .contains("  osmia volume restore --overwrite --empty rows db.1");
    }

    private static Mount.Builder volume(String name, String path) {
        return Mount.newBuilder().setType(Mount.Type.VOLUME).setSource(name).setTarget(path);
    }
}
