package io.osmia.itests.harness;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A small file system in a file. */
public final class SmallDisk implements AutoCloseable {

    private static final int CHUNK = 1 << 16;

    private final Path root;

    private SmallDisk(Path root) {
        this.root = root;
    }

    /**
     * @param dir folder for the file and the mount point
     */
    public static SmallDisk make(Path dir, long bytes) throws IOException, InterruptedException {
        Wanted.root("a file system of a test's own is mounted by root");
        Path mkfs = Wanted.command("mkfs.ext4", "e2fsprogs");
        Path image = dir.resolve("image");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        // Reserves no blocks for root, so that the disk can be filled completely.
        assertThat(run(mkfs.toString(), "-q", "-m", "0", image.toString()).err()).isEmpty();
        Path root = Files.createDirectory(dir.resolve("disk"));
        Distribution.Result mounted = run("mount", "-o", "loop", image.toString(), root.toString());
        Wanted.allowed(mounted.code() == 0, "no file system can be mounted from a file here: " + mounted.err());
        return new SmallDisk(root);
    }

    public Path root() {
        return root;
    }

    /** Writes until the disk is full. */
    public void fill() throws IOException {
        try (OutputStream out = Files.newOutputStream(filler())) {
            byte[] chunk = new byte[CHUNK];
            while (true) {
                out.write(chunk);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left on device");
        }
    }

    public void empty() throws IOException {
        Files.delete(filler());
    }

    /** Creates empty files until there is no inode left. */
    public void useUpInodes() throws IOException, InterruptedException {
        assertThat(run("sh", "-c", "mkdir $0/files; cd $0/files; seq 1000000 | xargs sh -c 'touch \"$@\" || exit 255'",
                root.toString()).err())
                .contains("No space left on device");
    }

    /** As after a disk error: also the files that are open cannot be written. */
    public void fail() throws IOException, InterruptedException {
        assertThat(run("mount", "-o", "remount,abort", root.toString()).err()).isEmpty();
    }

    /** All writes hang until the result is closed. */
    public AutoCloseable freeze() throws IOException, InterruptedException {
        assertThat(run("fsfreeze", "--freeze", root.toString()).err()).isEmpty();
        return () -> assertThat(run("fsfreeze", "--unfreeze", root.toString()).err()).isEmpty();
    }

    private Path filler() {
        return root.resolve("filler");
    }

    private static Distribution.Result run(String... command) throws IOException, InterruptedException {
        return Distribution.run(Map.of(), List.of(command));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        assertThat(run("umount", root.toString()).err()).isEmpty();
    }
}
