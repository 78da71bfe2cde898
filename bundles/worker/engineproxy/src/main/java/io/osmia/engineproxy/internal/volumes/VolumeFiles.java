package io.osmia.engineproxy.internal.volumes;

import io.osmia.agent.MachineDisk;
import io.osmia.os.AtomicFiles;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.NodeVolume;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one volume or bind mount on this machine. Those of a move or a restore arrive in a folder beside them and are renamed when
 * they are complete, so a task never sees a part. The engine deletes both folders with the volume.
 */
record VolumeFiles(String name, Path files, String operationId) {

    private static final String INCOMING = "osmia-incoming-";
    private static final String REPLACED = "osmia-replaced-";
    /** Part of the name of a bound folder's incoming files, which may lie in another bound folder. The id of an operation has 25 digits. */
    private static final String STAGING = INCOMING + "[0-9a-z]".repeat(25);
    private static final Pattern STAGING_NAME = Pattern.compile("\\." + STAGING);
    /** The same as a pattern of rsync and find. */
    static final String STAGINGS = "*." + STAGING + "*";
    private static final int SAMPLED_FILES = 500;

    /** The newest change among some files near the top; the epoch if there are none, or if they cannot be read. */
    static Instant lastChange(Path files) {
        try (Stream<Path> some = Files.walk(files, 3)) {
            return Instant.ofEpochMilli(
                    some.skip(1).limit(SAMPLED_FILES).mapToLong(file -> file.toFile().lastModified()).max().orElse(0));
        } catch (IOException | UncheckedIOException e) {
            return Instant.EPOCH;
        }
    }

    /** The size of all files and their last change; nothing if they cannot be read. */
    static NodeVolume survey(Path files) {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        LongSummaryStatistics changes = new LongSummaryStatistics();
        try {
            Files.walkFileTree(files, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    sizes.accept(attributes.size());
                    changes.accept(attributes.lastModifiedTime().toMillis());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
                    return cause instanceof NoSuchFileException ? FileVisitResult.CONTINUE
                            : super.visitFileFailed(file, cause);
                }
            });
        } catch (IOException unknown) {
            return NodeVolume.getDefaultInstance();
        }
        return NodeVolume.newBuilder().setBytes(sizes.getSum()).setEmpty(sizes.getCount() == 0)
                .setUsed(Times.of(Instant.ofEpochMilli(Math.max(0, changes.getMax())))).build();
    }

    static boolean isMountPoint(Path folder) throws IOException {
        return !(folder.getParent() instanceof Path parent
                && Files.getFileStore(folder).equals(Files.getFileStore(parent)));
    }

    static boolean isStaging(Path file) {
        return STAGING_NAME.matcher(file.getFileName().toString()).find();
    }

    /** Whether a file was last modified between these times. A nested bound folder may get its incoming files meanwhile. */
    static boolean wasWritten(Path files, Instant from, Instant to) throws IOException, InterruptedException {
        return !VolumeTools.run(List.of("find", files.toString(), "-name", STAGINGS, "-prune", "-o", "!", "-type", "d",
                "-newermt", from.toString(), "!", "-newermt", to.toString(), "-printf", "x", "-quit"),
                code -> code <= 1).isEmpty();
    }

    Path parent() {
        return Objects.requireNonNull(files.getParent());
    }

    /** The folder that contains {@link #incoming}. */
    Path staging() {
        return files.resolveSibling(own(INCOMING) + operationId);
    }

    Path incoming() {
        return staging().resolve(files.getFileName());
    }

    /** Takes a whole snapshot, before {@link #adopt}. */
    Path snapshot() {
        return staging().resolve(files.getFileName() + ".snapshot");
    }

    /** Makes an absolute path of the {@link #snapshot} the incoming files. */
    void adopt(String path) throws IOException {
        AtomicFiles.rename(snapshot().resolve(path.substring(1)), incoming());
    }

    /** Makes an empty folder the incoming files, with the owner and the mode of the present one. */
    void empty() throws IOException {
        if (!Files.isDirectory(files)) {
            throw new IOException(files + " is not a folder; give a volume or a bind mount");
        }
        Files.createDirectory(incoming());
        for (String attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
            Files.setAttribute(incoming(), attribute, Files.getAttribute(files, attribute));
        }
    }

    /** A bound folder shares its parent with others. */
    private String own(String prefix) {
        return NamedVolumes.isFolder(name) ? files.getFileName() + "." + prefix : prefix;
    }

    /** Returns whether the volume is empty. */
    boolean requireReplaceable(boolean overwrite) throws IOException {
        if (Files.exists(files) && isMountPoint(files)) {
            throw new IOException(files + " is a mount point, which cannot be replaced; use a folder inside it");
        }
        return isEmpty(overwrite);
    }

    /** Also deletes what interrupted operations have left. */
    void createStaging() throws IOException, InterruptedException {
        deleteBeside(INCOMING);
        Files.createDirectory(staging(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private void deleteBeside(String prefix) throws IOException, InterruptedException {
        try (DirectoryStream<Path> former =
                Files.newDirectoryStream(parent(), entry -> entry.getFileName().toString().startsWith(own(prefix)))) {
            for (Path folder : former) {
                VolumeTools.run("rm", "-rf", "--one-file-system", folder.toString());
            }
        }
    }

    /** Incoming files leave 5 % of the disk, at most 1 GiB, to the running tasks. */
    void requireRoom(long bytes) throws IOException {
        File disk = parent().toFile();
        long room = Math.max(0, disk.getUsableSpace() - Math.min(disk.getTotalSpace() / 20, 1L << 30));
        if (bytes > room) {
            throw new IOException(
                    "the data needs " + Math.ceilDiv(bytes, 1 << 20) + " MiB, and the disk of volume " + name
                            + " has room for " + (room >> 20) + " MiB; free some space, or choose another node");
        }
    }

    /** The bytes on the disk. */
    static long measure(Path files) throws IOException, InterruptedException {
        String line = VolumeTools.run(List.of("du", "-sk", files + (Files.isDirectory(files) ? "/" : "")),
                code -> code <= 1); // the running task may delete files
        return Long.parseLong(line.split("\t", 2)[0]) << 10;
    }

    void purge() throws IOException, InterruptedException {
        deleteBeside(REPLACED);
    }

    private boolean isEmpty(boolean overwrite) throws IOException {
        boolean empty = Files.isDirectory(files) ? MachineDisk.isEmpty(files)
                : Files.notExists(files) || Files.size(files) == 0;
        if (!empty && !overwrite) {
            throw new IOException(NamedVolumes.text(List.of(name)) + " has files there; --overwrite replaces them");
        }
        return empty;
    }

    /** A rename replaces an empty folder at once. Between the two renames for a full one, a container would fail to start. */
    void commit(boolean overwrite, boolean keep) throws IOException {
        boolean single = NamedVolumes.isFolder(name) && Files.isRegularFile(incoming(), LinkOption.NOFOLLOW_LINKS);
        if (!single && !Files.isDirectory(incoming(), LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("no files have arrived for volume " + name);
        }
        if (!isEmpty(overwrite)) {
            AtomicFiles.rename(files,
                    keep ? files.resolveSibling(own(REPLACED) + operationId) : staging().resolve("replaced"));
        } else if (single && Files.isDirectory(files)) {
            Files.delete(files); // an engine creates a folder in place of a missing file
        }
        AtomicFiles.rename(incoming(), files);
        try (FileChannel folder = FileChannel.open(parent())) {
            folder.force(true);
        }
    }

    void flush() throws IOException, InterruptedException {
        VolumeTools.run("sync", "-f", (Files.exists(files) ? files : parent()).toString());
    }

    void clean() throws IOException, InterruptedException {
        VolumeTools.run("rm", "-rf", "--one-file-system", staging().toString());
    }
}
