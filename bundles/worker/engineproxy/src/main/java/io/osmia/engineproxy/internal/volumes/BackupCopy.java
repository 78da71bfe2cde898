package io.osmia.engineproxy.internal.volumes;

import io.osmia.model.BackupPause;
import io.osmia.settings.NamedVolumes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The local copy of a volume from which a backup is uploaded. It is made while the writers run, and completed while they are paused. */
record BackupCopy(VolumeFiles volume, Rsync rsync) {

    /** Each pass has only the changes made during the one before. */
    private static final int MOST_PASSES = 4;
    private static final Duration SHORT_PASS = Duration.ofSeconds(1);

    /** Fails if the disk has no room, or if the last pass would be too long for a pause. */
    void copyLive() throws IOException, InterruptedException {
        Rsync.requireProgram();
        if (!Files.exists(volume.staging())) {
            volume.createStaging();
            if (!probeReflinks()) {
                requireRoom(VolumeFiles.measure(volume.files()));
            }
        }
        Duration took = Duration.ZERO;
        Duration before = ChronoUnit.FOREVER.getDuration();
        for (int pass = 0; pass < MOST_PASSES; pass++) {
            took = pass(rsync.flush());
            boolean hasSettled = took.compareTo(BackupPause.LIMIT) < 0 && took.multipliedBy(2).compareTo(before) > 0;
            if (took.compareTo(SHORT_PASS) < 0 || hasSettled) {
                return;
            }
            before = took;
        }
        if (took.compareTo(BackupPause.LIMIT) > 0) {
            throw new IOException("copying the changes of " + text() + " takes " + took.toSeconds()
                    + " s, which is too long for a pause");
        }
    }

    /** Call it while no task writes. There is no time for a flush, so this pass stamps no file. */
    void copyRest() throws IOException, InterruptedException {
        Instant begun = Instant.now();
        pass(Instant.MIN);
        rsync.completeCopy();
        Files.write(pauseTimes(), List.of(begun.toString(), Instant.now().toString()));
    }

    /** Whether a program that was not paused has written during the last pass. The copy has the times of the files, so this needs no pause. */
    boolean wasWrittenInPause() throws IOException, InterruptedException {
        List<Instant> times = Files.readAllLines(pauseTimes()).stream().map(Instant::parse).toList();
        return VolumeFiles.wasWritten(volume.incoming(), times.getFirst(), times.getLast());
    }

    private Path pauseTimes() {
        return volume.incoming().resolveSibling(volume.files().getFileName() + ".pause");
    }

    private Duration pass(Instant settled) throws IOException, InterruptedException {
        long start = System.nanoTime();
        new FileMirror(settled, Files.exists(reflink()), () -> requireRoom(0)).update(volume.files(),
                volume.incoming());
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** It exists if the file system has reflinks. */
    private Path reflink() {
        return volume.incoming().resolveSibling(volume.files().getFileName() + ".reflink");
    }

    private boolean probeReflinks() throws IOException, InterruptedException {
        VolumeTools.run("sh", "-c",
                "head -c 4096 /dev/zero >\"$0.probe\"; cp --reflink=always \"$0.probe\" \"$0\" || rm -f \"$0\"",
                reflink().toString());
        return Files.exists(reflink());
    }

    /** The copy is only a convenience, so it leaves a tenth of the disk to the running tasks. */
    private void requireRoom(long bytes) throws IOException {
        File disk = volume.parent().toFile();
        if (disk.getUsableSpace() - bytes < disk.getTotalSpace() / 10) {
            throw new IOException("its disk has no room for a copy of " + text());
        }
    }

    private String text() {
        return NamedVolumes.text(List.of(volume.name()));
    }
}
