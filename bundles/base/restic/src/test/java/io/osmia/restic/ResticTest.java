package io.osmia.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ResticTest {

    private static final String DELETED = "error: lstat _data/a: no such file or directory\r\n";
    private static final String SUMMARY = "Warning: at least one source file could not be read\n";

    private static Restic endingWith(int code, String errors) {
        return _ -> new Restic.Exit(code, "saved", errors);
    }

    @Test
    void aSnapshotMayLackDeletedFilesButNoOthers() throws Exception {
        assertThat(endingWith(3, DELETED + SUMMARY).run("backup")).isEqualTo("saved");
        assertThatThrownBy(
                () -> endingWith(3, DELETED + "error: read _data/b: input/output error\n" + SUMMARY).run("backup"))
                .hasMessageContaining("input/output error");
        assertThatThrownBy(() -> endingWith(3, SUMMARY).run("backup")).hasMessageContaining("code 3");
        assertThatThrownBy(() -> endingWith(1, DELETED).run("backup")).hasMessageContaining("code 1");
    }

    @Test
    void aRepositoryThatCannotBeReadIsNotMissing() {
        Predicate<String> missing = why -> new Restic.Exit(1, "",
                "Fatal: unable to open config file: " + why + "\nIs there a repository at the following location?\n")
                .lacksRepository();
        assertThat(missing)
                .accepts("stat /r/config: no such file or directory", "Stat: The specified key does not exist.")
                .rejects("Stat: Access Denied.", "stat /r/config: permission denied", "lookup s3: no such host",
                        "dial tcp 10.0.0.2:404: connection refused");
    }

    @Test
    void aWatchedRunEndsWhenTheRepositoryFailsOrIsSilent() {
        Restic hanging = _ -> new SynchronousQueue<Restic.Exit>().take();
        assertThatThrownBy(
                () -> hanging.runWatched(endingWith(1, "connection refused"), Duration.ofSeconds(1), "backup"))
                .hasMessageContaining("connection refused");
        assertThatThrownBy(() -> hanging.runWatched(hanging, Duration.ofMillis(1), "backup"))
                .hasMessageContaining("stopped answering");
    }

    @Test
    void anErrorHasNoPassword() {
        assertThatThrownBy(() -> endingWith(1, "rest:https://me:secret@host/ refuses").run("init"))
                .hasMessageEndingWith("rest:https://host/ refuses");
    }
}
