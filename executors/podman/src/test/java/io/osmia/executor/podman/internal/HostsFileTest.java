package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.api.executor.Dns;
import io.osmia.api.executor.ExecutorTask;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsFileTest {

    @Test
    void theMachinesEntriesOverrideNameServersAndHideNoService(@TempDir Path dir) throws Exception {
        Path machine = Files.writeString(dir.resolve("hosts"), """
                127.0.1.1 db.corp.test db

                10.0.0.9 nas.corp.test nas own.test # old.test
                """);
        ExecutorTask task = Tasks.of(Tasks.shell("true").hosts(List.of("10.0.0.1 own.test"))
                .dns(new Dns(List.of("10.0.0.53"), List.of(), List.of())));
        assertThat(HostsFile.overrides(task, machine)).isEqualTo("10.0.0.9\tnas.corp.test\n");
        assertThat(HostsFile.overrides(Tasks.of(Tasks.shell("true")), machine)).isEmpty();
    }
}
