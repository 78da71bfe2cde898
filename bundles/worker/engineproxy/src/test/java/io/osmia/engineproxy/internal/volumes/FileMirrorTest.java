package io.osmia.engineproxy.internal.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileMirrorTest {

    @TempDir
    private Path dir;

    private Path original;
    private Path copy;

    @BeforeEach
    void createFolder() throws IOException {
        original = Files.createDirectory(dir.resolve("original"));
        copy = dir.resolve("copy");
    }

    private void pass(Instant settled) throws Exception {
        new FileMirror(settled, false, () -> {}).update(original, copy);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachPassLeavesTheContentOfFilesThatChangeGrowAndShrink(boolean reflinks) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        Path file = Files.createDirectory(original.resolve("base")).resolve("table");
        for (int size : List.of(0, 1, 65_536, 70_000_001, 70_000_001, 100_000, 200_000)) {
            try (RandomAccessFile table = new RandomAccessFile(file.toFile(), "rw")) {
                table.setLength(size);
                for (int writes = 0; size > 0 && writes < 50; writes++) {
                    table.seek(random.nextInt(size));
                    table.write(random.nextInt(256));
                }
            }
            new FileMirror(Instant.MIN, reflinks, () -> {}).update(original, copy);

            assertThat(Files.mismatch(file, copy.resolve("base/table"))).as("with %d bytes", size).isEqualTo(-1);
            assertThat(Files.getLastModifiedTime(copy.resolve("base/table")))
                    .isEqualTo(Files.getLastModifiedTime(file));
        }
    }

    @Test
    void skipsAFileThatHadSettled() throws Exception {
        Files.writeString(original.resolve("rows"), "rows");
        pass(Instant.MAX);
        tamper("rows");
        pass(Instant.MAX);
        assertThat(copy.resolve("rows")).as("the copy of a settled file is not read").hasContent("????");
    }

    @Test
    void comparesAFileAgainThatHadJustChanged() throws Exception {
        Files.writeString(original.resolve("rows"), "rows");
        pass(Instant.MIN);
        tamper("rows");
        pass(Instant.MIN);

        assertThat(copy.resolve("rows")).hasContent("rows");
    }

    /** Changes the copy, and keeps its times. */
    private void tamper(String name) throws IOException {
        BasicFileAttributeView view = Files.getFileAttributeView(copy.resolve(name), BasicFileAttributeView.class);
        BasicFileAttributes before = view.readAttributes();
        Files.writeString(copy.resolve(name), "????");
        view.setTimes(before.lastModifiedTime(), before.lastAccessTime(), null);
    }

    @Test
    void noticesFoldersThatHaveSwappedFilesOfEqualSizeAndTime() throws Exception {
        for (String name : List.of("a", "b")) {
            Files.setLastModifiedTime(
                    Files.writeString(Files.createDirectory(original.resolve(name)).resolve("version"), name),
                    FileTime.fromMillis(1000));
        }
        pass(Instant.MAX);
        Files.move(original.resolve("a"), original.resolve("c"));
        Files.move(original.resolve("b"), original.resolve("a"));
        pass(Instant.MAX);

        assertThat(copy.resolve("a/version")).hasContent("b");
    }

    @Test
    void followsNoLinkAndReplacesAFolderByAFile() throws Exception {
        Path outside = Files.createDirectory(dir.resolve("outside"));
        Files.writeString(outside.resolve("secret"), "secret");
        Files.createSymbolicLink(original.resolve("link"), outside);
        Files.createFile(Files.createDirectory(original.resolve("entry")).resolve("inner"));
        pass(Instant.MAX);
        Files.move(original.resolve("entry"), dir.resolve("gone"));
        Files.writeString(original.resolve("entry"), "file");
        pass(Instant.MAX);

        assertThat(copy.resolve("entry")).hasContent("file");
        assertThat(copy.resolve("link")).doesNotExist();
    }

    @Test
    void stopsWhenTheDiskGetsFullButWritesNoHoles() throws Exception {
        FileMirror.Room full = () -> {
            throw new IOException("no room");
        };
        try (RandomAccessFile sparse = new RandomAccessFile(original.resolve("sparse").toFile(), "rw")) {
            sparse.setLength(100_000_000);
        }
        new FileMirror(Instant.MAX, false, full).update(original, copy);
        byte[] ones = new byte[40_000_000];
        Arrays.fill(ones, (byte) 1);
        Files.write(original.resolve("dense"), ones);

        assertThatThrownBy(() -> new FileMirror(Instant.MAX, false, full).update(original, copy)).hasMessage("no room");
    }
}
