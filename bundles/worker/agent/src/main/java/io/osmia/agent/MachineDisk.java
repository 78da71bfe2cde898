package io.osmia.agent;

import io.osmia.model.DataCopy;
import io.osmia.settings.DataChecks;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes and folders of this machine. A mark is an extended attribute of the top folder, so it adds no file, survives a new
 * state directory, and goes with the folder. Of a volume that the node may not read, it only knows that it exists.
 *
 * @param volumes the folders of the engine's volumes, by name
 */
public record MachineDisk(Map<String, Path> volumes) implements DataChecks.Disk {

    private static final Logger LOG = LoggerFactory.getLogger(MachineDisk.class);
    private static final String ATTRIBUTE = "user:osmia.data";

    private static final Set<String> NETWORK_FILE_SYSTEMS =
            Set.of("nfs", "nfs4", "cifs", "smb3", "ceph", "lustre", "gfs2", "ocfs2",
                    "fuse.ceph-fuse", "fuse.glusterfs", "fuse.juicefs", "fuse.mfs", "fuse.rclone", "fuse.s3fs",
                    "fuse.seaweedfs", "fuse.sshfs");

    /** The task can write the attribute too. */
    private static final int LONGEST_MARK = 100;

    public Optional<Path> path(String name) {
        return NamedVolumes.isFolder(name) ? Optional.of(Path.of(name)).filter(path -> !Files.notExists(path))
                : Optional.ofNullable(volumes.get(name));
    }

    @Override
    public DataCopy read(LocalData record) {
        return path(record.getName())
                .map(path -> new DataCopy(true, isEmpty(path), markOf(path).orElse(DataMark.getDefaultInstance())))
                .orElse(DataCopy.ABSENT);
    }

    public static boolean isEmpty(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        } catch (IOException | UncheckedIOException unknown) {
            return false;
        }
    }

    /** Whether the folder is on a file system that other machines mount too. */
    public static boolean isRemote(Path folder) {
        try {
            return NETWORK_FILE_SYSTEMS.contains(Files.getFileStore(folder).type());
        } catch (IOException unknown) {
            return false;
        }
    }

    public static Optional<DataMark> markOf(Path folder) {
        try {
            return Files.isDirectory(folder) && Files.getAttribute(folder, ATTRIBUTE) instanceof byte[] bytes
                    && bytes.length <= LONGEST_MARK
                            ? Optional.of(DataMark.parseFrom(bytes))
                            : Optional.empty();
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unmarked) {
            return Optional.empty();
        }
    }

    @Override
    public void mark(LocalData record, DataMark mark) {
        path(record.getName()).filter(Files::isDirectory).ifPresent(folder -> {
            try (FileChannel channel = FileChannel.open(folder)) {
                Files.setAttribute(folder, ATTRIBUTE, mark.toByteArray());
                channel.force(true);
            } catch (IOException | UnsupportedOperationException e) {
                LOG.debug("{} gets no mark: {}", folder, e.toString());
            }
        });
    }
}
