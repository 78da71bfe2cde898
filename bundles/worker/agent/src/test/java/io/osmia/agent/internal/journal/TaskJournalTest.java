package io.osmia.agent.internal.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.journal.TaskJournal.Need;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.Gcm;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("task journal")
class TaskJournalTest {

    private static final TaskStatus RUNNING =
            TaskStatus.newBuilder().setState(TaskState.RUNNING).setMessage("started").build();
    private static final Task TASK =
            Task.newBuilder().setId("t1").setServiceId("s").setStatus(RUNNING).build();
    private static final Task WITH_PASSWORD = Task.newBuilder().setId("t1")
            .setSpec(TaskSpec.newBuilder().setContainer(ContainerSpec.newBuilder().addEnv("PASSWORD=hunter2"))).build();
    private static final TaskHandle HANDLE = new TaskHandle("t1", "digest", "process", 3, new byte[] {1, 2});

    @TempDir
    private Path directory;

    private TaskJournal journal;

    @BeforeEach
    void open() throws IOException {
        journal = Journals.in(directory.resolve("tasks"));
    }

    private JournalEntry only() throws IOException {
        return Journals.in(directory.resolve("tasks")).load().getFirst();
    }

    @Test
    void whatIsWrittenIsReadAgainWithoutTheTasksOwnStatus() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        journal.status("t1", RUNNING, Need.REQUIRED);
        assertThat(only())
                .isEqualTo(new JournalEntry(TASK.toBuilder().clearStatus().build(), true, HANDLE, RUNNING));
    }

    @Test
    void nobodyElseReadsWhatATaskIsGiven() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        journal.status("t1", RUNNING, Need.CACHED);
        try (Stream<Path> files = Files.list(directory.resolve("tasks"))) {
            assertThat(files).hasSize(2).allSatisfy(file -> assertThat(
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------"));
        }
    }

    @Test
    void aPasswordIsInNoFileAndNeedsTheKey() throws IOException {
        journal.task(WITH_PASSWORD, true, HANDLE, Need.REQUIRED);
        assertThat(directory.resolve("tasks/t1.task")).content(ISO_8859_1).doesNotContain("hunter2");
        assertThat(only().task()).isEqualTo(WITH_PASSWORD);
        assertThat(new TaskJournal(directory.resolve("tasks"), Gcm.newKey(), Instant.EPOCH).load()).isEmpty();
    }

    @Test
    void filesOfFormat1AreReadAndEncrypted() throws IOException {
        byte[] task = WITH_PASSWORD.toByteArray();
        byte[] status = RUNNING.toByteArray();
        Path file = directory.resolve("tasks/t1.task");
        Files.write(file, format1("OSMT",
                ByteBuffer.allocate(task.length + 6).put((byte) 1).putInt(task.length).put(task).array()));
        Files.write(directory.resolve("tasks/t1.status"),
                format1("OSMS", ByteBuffer.allocate(status.length + 4).putInt(status.length).put(status).array()));
        JournalEntry expected = new JournalEntry(WITH_PASSWORD, true, null, RUNNING);
        assertThat(only()).isEqualTo(expected);
        assertThat(file).content(ISO_8859_1).doesNotContain("hunter2");
        assertThat(only()).isEqualTo(expected);
    }

    private static byte[] format1(String magic, byte[] body) {
        ByteBuffer file = ByteBuffer.allocate(body.length + 12).put(magic.getBytes(ISO_8859_1)).putInt(1).put(body);
        CRC32C checksum = new CRC32C();
        checksum.update(file.array(), 0, file.position());
        return file.putInt((int) checksum.getValue()).array();
    }

    @Test
    void aTaskMayHaveNeitherHandleNorStatusNorAssignment() throws IOException {
        journal.task(TASK, false, null, Need.CACHED);
        assertThat(only()).isEqualTo(new JournalEntry(TASK.toBuilder().clearStatus().build(), false, null, null));
    }

    @Test
    void aDeletedTaskLeavesNothing() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        journal.status("t1", RUNNING, Need.CACHED);
        journal.delete("t1");
        journal.delete("t1");
        try (Stream<Path> files = Files.list(directory.resolve("tasks"))) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void aWriteThatWasCutOffLeavesTheFormerOne() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        Files.write(directory.resolve("tasks/t1.task.tmp"), new byte[] {1, 2, 3});
        assertThat(only().handle()).isEqualTo(HANDLE);
    }

    @Test
    void aDamagedTaskIsPassedOverAndTheOthersAreRead() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        journal.task(TASK.toBuilder().setId("t2").build(), true, null, Need.REQUIRED);
        Path file = directory.resolve("tasks/t1.task");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThat(journal.load()).extracting(entry -> entry.task().getId()).containsExactly("t2");
        assertThat(file).exists();
    }

    @Test
    void aDamagedStatusCountsAsStartingWhereThereMayBeAWorkload() throws IOException {
        journal.task(TASK, true, HANDLE, Need.REQUIRED);
        Files.write(directory.resolve("tasks/t1.status"), new byte[20]);
        assertThat(only().status()).isEqualTo(TaskStatus.newBuilder().setState(TaskState.STARTING).build());
        assertThat(only().handle()).isEqualTo(HANDLE);
    }

    @Test
    void aDamagedStatusCountsAsNoneWhereThereCanBeNoWorkload() throws IOException {
        journal.task(TASK, true, null, Need.REQUIRED);
        Files.write(directory.resolve("tasks/t1.status"), new byte[20]);
        assertThat(only().status()).isNull();
    }

    @Test
    void idsThatWouldLeaveTheFolderAreNotHeld() {
        assertThat(TaskJournal.holds("0abcdefghijklmnopqrstuvwx")).isTrue();
        assertThat(TaskJournal.holds("../x")).isFalse();
        assertThat(TaskJournal.holds("a/b")).isFalse();
        assertThat(TaskJournal.holds("")).isFalse();
        assertThat(TaskJournal.holds(".hidden")).isFalse();
    }
}
