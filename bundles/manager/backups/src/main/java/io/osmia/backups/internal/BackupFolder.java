package io.osmia.backups.internal;

import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.os.DurableFiles;
import io.osmia.roles.Clock;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.StoredBackup;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.text.ParsePosition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups of one cluster in a folder, named {@code TIME-CLUSTER-KEYS.age}. Other files are left alone. */
record BackupFolder(Path path, String clusterId, Clock clock) {

    static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX").withZone(ZoneOffset.UTC);

    /** Each piece is synced by itself, so a sync of the log never waits for a whole backup. */
    private static final int PIECE = 1 << 20;

    /** Space that a backup leaves to the log and to tasks. */
    private static final long SPARE = 32 << 20;

    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** @param keys tells apart backups with different recipients */
    String name(Instant time, String keys) {
        return TIME.format(time) + suffix(keys);
    }

    String suffix(String keys) {
        return infix() + keys + ".age";
    }

    String infix() {
        return "-" + clusterId.substring(0, Math.min(8, clusterId.length())) + "-";
    }

    /** The oldest first, after those that a wrong clock has dated in the future; empty if the folder cannot be read. */
    List<StoredBackup> list() {
        Instant now = clock.now();
        Pattern own = Pattern.compile("[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z" + suffix("[0-9a-f]+"));
        return Stream.ofNullable(path.toFile().listFiles((_, name) -> own.matcher(name).matches())).flatMap(Stream::of)
                .sorted()
                .map(file -> StoredBackup.newBuilder().setPath(file.getPath()).setBytes(file.length())
                        .setTime(Times.of(Instant.from(TIME.parse(file.getName(), new ParsePosition(0))))).build())
                .sorted(Comparator.comparing(backup -> !Times.of(backup.getTime()).isAfter(now)))
                .toList();
    }

    /** The backups from before upgrades, which {@link #trim} leaves alone. */
    Stream<StoredBackup> keptForDowngrades() {
        return Stream.ofNullable(path.toFile().listFiles((_, name) -> name.startsWith(BackupFile.BEFORE_UPGRADE)))
                .flatMap(Stream::of).map(file -> StoredBackup.newBuilder().setPath(file.getPath()).build());
    }

    /** The file gets its name only after it was read back with the key. */
    void write(String name, AgeKey key, Content content) throws IOException {
        if (!Files.isDirectory(path)) {
            throw new IOException("there is no folder " + path);
        }
        Path part = path.resolve(".part" + suffix("new"));
        try {
            Files.deleteIfExists(part);
            try (OutputStream out = new BufferedOutputStream(sparing(Files.createFile(part, OWNER_ONLY)), PIECE)) {
                content.writeTo(out);
            }
            BackupFile.verify(part, List.of(key));
            DurableFiles.moveInto(part, path.resolve(name));
        } catch (IOException e) {
            throw new IOException("cannot write a backup into " + path + ": "
                    + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()), e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static OutputStream sparing(Path file) throws IOException {
        return new FilterOutputStream(Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (file.toFile().getUsableSpace() < SPARE + length) {
                    throw new IOException("the disk is nearly full");
                }
                out.write(bytes, offset, length);
            }
        };
    }

    /** Keeps this many backups, among them the named one, which need not look newest after a clock was set back. */
    void trim(int keep, String name) throws IOException {
        for (StoredBackup old : list().reversed().stream().filter(one -> !one.getPath().endsWith(name)).skip(keep - 1L)
                .toList()) {
            Files.deleteIfExists(Path.of(old.getPath()));
        }
    }
}
