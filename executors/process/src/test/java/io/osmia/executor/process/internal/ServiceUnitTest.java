package io.osmia.executor.process.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ResourceAmounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that runs as a systemd service: the effect on its tasks, and the location of their control groups. */
class ServiceUnitTest {

    @TempDir
    private Path dir;

    private static ServiceUnit unit(String... groups) {
        return ServiceUnit.of(List.of(groups)).orElseThrow();
    }

    @Test
    void aServiceIsKnownByItsControlGroup() {
        assertThat(unit("0::/system.slice/osmia.service"))
                .isEqualTo(new ServiceUnit("osmia.service", "/system.slice/osmia.service", false, false));
        assertThat(unit("0::/system.slice/osmia.service/node"))
                .isEqualTo(new ServiceUnit("osmia.service", "/system.slice/osmia.service", false, true));
        assertThat(unit("4:memory:/", "1:name=systemd:/system.slice/system-osmia.slice/osmia@2.service", "0::/"))
                .isEqualTo(new ServiceUnit("osmia@2.service",
                        "/system.slice/system-osmia.slice/osmia@2.service", false, false));
        assertThat(unit("0::/user.slice/user-7.slice/user@7.service/app.slice/osmia.service").ofUser()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0::/", "0::/user.slice/user-0.slice/session-3.scope",
        "0::/user.slice/user-7.slice/user@7.service/app.slice/app-terminal.scope", "9:name=systemd:/", "4:memory:/x"})
    void whatSomebodyStartsByHandIsNone(String group) {
        assertThat(ServiceUnit.of(List.of(group))).isEmpty();
    }

    private String systemctl(String answer) throws IOException {
        Path script = Files.writeString(dir.resolve("systemctl"),
                "#!/bin/sh\n[ \"$*\" = 'show --property=KillMode --value -- osmia.service' ] && echo '" + answer
                        + "'\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return script.toString();
    }

    @ParameterizedTest
    @CsvSource({"control-group, true", "mixed, true", "process, false", "none, false", "'', false"})
    void aUnitWhoseStopKillsTheTasksIsObjectedTo(String mode, boolean kills) throws IOException {
        Optional<String> objection = unit("0::/system.slice/osmia.service").objection(systemctl(mode));

        assertThat(objection.isPresent()).isEqualTo(kills);
        objection.ifPresent(text -> assertThat(text)
                .contains("osmia.service (KillMode=" + mode + ")").contains("KillMode=process and Delegate=yes"));
    }

    @Test
    void whereNobodyCanBeAskedNothingIsSaid() {
        assertThat(unit("0::/system.slice/osmia.service").objection(dir.resolve("none").toString())).isEmpty();
    }

    /** Creates the files of a control group, which normally the kernel provides. */
    private static void group(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("cgroup.controllers"), "cpu memory pids");
        Files.writeString(folder.resolve("cgroup.subtree_control"), "");
        Files.writeString(folder.resolve("cgroup.procs"), "");
    }

    @Test
    void besideItsOwnGroupAServiceWritesBelowItsUnitAlone() throws IOException {
        Path unit = dir.resolve("system.slice/osmia.service");
        for (Path folder : List.of(dir, unit.getParent(), unit, unit.resolve("node"), unit.resolve("osmia"))) {
            group(folder);
        }
        Cgroups cgroups = Cgroups.detect(dir, ServiceUnit.of(List.of("0::/system.slice/osmia.service/node")), null);

        assertThat(cgroups.create("t1", ResourceAmounts.NONE, 0))
                .containsExactly(unit.resolve("osmia/t1/cgroup.procs"));
        assertThat(cgroups.path("t1")).isEqualTo("/system.slice/osmia.service/osmia/t1");
        assertThat(unit.resolve("cgroup.subtree_control")).hasContent("+memory +cpu +pids");
        assertThat(dir.resolve("cgroup.subtree_control")).isEmptyFile();
        assertThat(dir.resolve("osmia")).doesNotExist();
    }

    @Test
    void newTasksAreOutsideOfAWeightedUnitUnlessItHasALimit() throws IOException {
        Path unit = dir.resolve("system.slice/osmia.service");
        for (Path folder : List.of(dir, dir.resolve("osmia"), unit, unit.resolve("osmia"), unit.resolve("osmia/old"))) {
            group(folder);
        }
        Files.writeString(unit.resolve("cpu.weight"), "1000\n");
        Files.writeString(unit.resolve("cpu.max"), "max 100000\n");
        Files.writeString(unit.resolve("osmia/old/cgroup.procs"), "42\n");
        Optional<ServiceUnit> own = ServiceUnit.of(List.of("0::/system.slice/osmia.service/node"));

        assertThat(Cgroups.detect(dir, own, null).path("t1")).isEqualTo("/osmia/t1");
        assertThat(Cgroups.detect(dir, own, null).members("old")).containsExactly(42L);

        Files.writeString(unit.resolve("memory.max"), "4294967296\n");
        assertThat(Cgroups.detect(dir, own, null).path("t1")).isEqualTo("/system.slice/osmia.service/osmia/t1");
    }

    @Test
    void aTaskFromBeforeKeepsItsGroup() throws IOException {
        Path unit = dir.resolve("system.slice/osmia.service");
        for (Path folder : List.of(dir, unit, unit.resolve("osmia"), dir.resolve("osmia/t1"))) {
            group(folder);
        }
        Files.writeString(dir.resolve("osmia/t1/cgroup.procs"), "42\n");
        Cgroups cgroups = Cgroups.detect(dir, ServiceUnit.of(List.of("0::/system.slice/osmia.service/node")), null);

        assertThat(cgroups.members("t1")).containsExactly(42L);
    }

    @Test
    void withoutAGroupBesideItsOwnItStaysWhereGroupsCanBeLimited() throws IOException {
        group(dir);
        group(dir.resolve("osmia"));
        group(dir.resolve("system.slice/osmia.service"));
        Cgroups cgroups = Cgroups.detect(dir, ServiceUnit.of(List.of("0::/system.slice/osmia.service")), null);

        assertThat(cgroups.path("t1")).isEqualTo("/osmia/t1");
        assertThat(cgroups.usable()).isTrue();
    }
}
