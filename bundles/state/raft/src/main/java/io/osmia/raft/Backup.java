package io.osmia.raft;

import io.osmia.model.AgeFile;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.model.FeatureLevel;
import io.osmia.model.Sha256;
import io.osmia.store.ContentVersion;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.swarmkit.Cluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;

/**
 * The state of a cluster in a file, which age may have encrypted: {@code OSMB}, format number (4 bytes), cluster id (length, 2 bytes;
 * UTF-8), store version (8 bytes), a snapshot of the store, and the SHA-256 of all before it. Numbers are big-endian.
 * The format number is the {@link ContentVersion} of the store.
 *
 * @param file the backup file
 * @param clusterId id of the cluster
 * @param version version of the store
 * @param keys the identities that may open it
 */
public record Backup(Path file, String clusterId, long version, List<AgeKey> keys) {

    private static final int MAGIC = 0x4F534D42;

    /** Writes a backup; the stream is flushed and left open. */
    public static void write(String clusterId, View view, OutputStream target) throws IOException {
        MessageDigest sum = Sha256.newDigest();
        DataOutputStream out = new DataOutputStream(new DigestOutputStream(target, sum));
        out.writeInt(MAGIC);
        out.writeInt(ContentVersion.of(view));
        out.writeUTF(clusterId);
        out.writeLong(view.version());
        try (StoreMachine writer = new StoreMachine()) {
            writer.writeSnapshot(view, out);
        }
        out.flush();
        target.write(sum.digest());
        target.flush();
    }

    /**
     * Opens a backup, after checking that it is complete and undamaged.
     *
     * @throws StateException when it is no backup, of a newer format, cut off or damaged
     */
    public static Backup open(Path file, List<AgeKey> keys) {
        try (DataInputStream in = new DataInputStream(AgeFile.open(file, keys))) {
            if (in.readInt() != MAGIC) {
                throw new StateException(file, "is not a backup of a cluster");
            }
            int format = in.readInt();
            if (format < 1 || format > FeatureLevel.CURRENT) {
                throw new StateException(file,
                        "is a backup of format " + format + ", this version of osmia reads formats up to "
                                + FeatureLevel.CURRENT + "; restore it with the version that wrote it, or a newer one");
            }
            Backup backup = new Backup(file, in.readUTF(), in.readLong(), keys);
            BackupFile.verify(file, keys);
            return backup;
        } catch (AgeFile.WrongKeyException e) {
            throw new StateException(file, e.getMessage() + "; " + BackupFile.KEY_ADVICE, e);
        } catch (EOFException e) {
            throw new StateException(file, "is not a backup of a cluster, or is truncated", e);
        } catch (NoSuchFileException e) {
            throw new StateException(file, "does not exist", e);
        } catch (IOException e) {
            throw new StateException(file, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** A stream that begins with the snapshot of the store; the checksum follows it. */
    public InputStream content() throws IOException {
        DataInputStream in = new DataInputStream(AgeFile.open(file, keys));
        in.readInt();
        in.readInt();
        in.readUTF();
        in.readLong();
        return in;
    }

    /**
     * The cluster object of the backup.
     *
     * @throws StateException when it cannot be read, or holds none
     */
    public Cluster cluster() {
        try (StoreMachine read = new StoreMachine(); InputStream in = content()) {
            read.restore(in);
            Cluster cluster = read.committed().get(Table.CLUSTERS, clusterId);
            if (cluster == null) {
                throw new StateException(file, "holds no cluster " + clusterId + ", whose backup it says it is");
            }
            return cluster;
        } catch (IOException e) {
            throw new StateException(file, "cannot be read: " + e.getMessage(), e);
        }
    }
}
