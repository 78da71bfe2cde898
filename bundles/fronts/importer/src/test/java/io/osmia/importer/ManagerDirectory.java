package io.osmia.importer;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.osmia.wire.raftpb.Entry;
import io.osmia.wire.raftpb.HardState;
import io.osmia.wire.raftpb.SnapshotMetadata;
import io.osmia.wire.swarmkit.InternalRaftRequest;
import io.osmia.wire.swarmkit.MaybeEncryptedRecord;
import io.osmia.wire.swarmkit.Snapshot;
import io.osmia.wire.swarmkit.StoreAction;
import io.osmia.wire.swarmkit.StoreSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Writes the files of a FIPS manager, which encrypts with Fernet. {@code ImportIT} reads the secretboxes of a real one. */
final class ManagerDirectory {

    static final byte[] KEY = "0123456789abcdef0123456789ABCDEF".getBytes(StandardCharsets.US_ASCII);

    private static final int UNUSED_BYTES = 4096;

    private final Path root;
    private final CRC32C crc = new CRC32C();
    private int sequence = -1;
    private long end;

    ManagerDirectory(Path root) throws IOException {
        this.root = root;
        Files.createDirectories(root.resolve("certificates"));
        Files.createDirectories(root.resolve("raft/wal-v3-encrypted"));
        Files.createDirectories(root.resolve("raft/snap-v3-encrypted"));
        keyFile(header("raft-dek", KEY));
        nextSegment();
    }

    static String header(String name, byte[] key) {
        MaybeEncryptedRecord plain = MaybeEncryptedRecord.newBuilder().setData(ByteString.copyFrom(key)).build();
        return name + ": " + Base64.getEncoder().encodeToString(plain.toByteArray()) + "\n";
    }

    void keyFile(String headers) throws IOException {
        Files.writeString(root.resolve("certificates/swarm-node.key"),
                "-----BEGIN PRIVATE KEY-----\nkek-version: 0\n" + headers + "\nAAAA\n-----END PRIVATE KEY-----\n");
    }

    Path segment(int number) {
        return root.resolve("raft/wal-v3-encrypted/%016x-%016x.wal".formatted(number, 0));
    }

    /** The offset after the last record of the newest segment. */
    long end() {
        return end;
    }

    void nextSegment() throws IOException {
        if (sequence >= 0) {
            resize(sequence, end);
        }
        sequence++;
        end = 0;
        record(4, ByteString.EMPTY);
    }

    void resize(int segment, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment(segment).toFile(), "rw")) {
            file.setLength(bytes);
        }
    }

    void entry(long index, StoreAction action) throws IOException {
        ByteString data = encrypted(InternalRaftRequest.newBuilder().addAction(action).build());
        record(2, Entry.newBuilder().setTerm(2).setIndex(index).setData(data).build().toByteString());
    }

    void commit(long index) throws IOException {
        record(3,
                HardState.newBuilder().setTerm(2).setVote(0x3a91c07e55d2b814L).setCommit(index).build().toByteString());
    }

    Path snapshot(long index, StoreSnapshot store) throws IOException {
        ByteString data = io.osmia.wire.raftpb.Snapshot.newBuilder()
                .setData(encrypted(Snapshot.newBuilder().setStore(store).build()))
                .setMetadata(SnapshotMetadata.newBuilder().setIndex(index))
                .build()
                .toByteString();
        CRC32C sum = new CRC32C();
        sum.update(data.toByteArray());
        record(5, UnknownFieldSet.newBuilder().addField(1, number(index)).build().toByteString());
        return Files.write(root.resolve("raft/snap-v3-encrypted/%016x-%016x.snap".formatted(1, index)),
                UnknownFieldSet.newBuilder().addField(1, number(sum.getValue())).addField(2, bytes(data)).build()
                        .toByteArray());
    }

    private void record(int type, ByteString data) throws IOException {
        crc.update(data.toByteArray());
        byte[] record = UnknownFieldSet.newBuilder()
                .addField(1, number(type))
                .addField(2, number(crc.getValue()))
                .addField(3, bytes(data))
                .build()
                .toByteArray();
        long padding = -record.length & 7;
        try (RandomAccessFile file = new RandomAccessFile(segment(sequence).toFile(), "rw")) {
            file.seek(end);
            file.writeLong(Long.reverseBytes(record.length | (padding == 0 ? 0 : (0x80 | padding) << 56)));
            file.write(record);
            end += Long.BYTES + record.length + padding;
            file.setLength(end + UNUSED_BYTES);
        }
    }

    private static Field number(long value) {
        return Field.newBuilder().addVarint(value).build();
    }

    private static Field bytes(ByteString value) {
        return Field.newBuilder().addLengthDelimited(value).build();
    }

    private static ByteString encrypted(Message message) {
        try {
            Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(KEY, 16, 16, "AES"), new IvParameterSpec(KEY, 3, 16));
            byte[] text = aes.doFinal(message.toByteArray());
            ByteBuffer token = ByteBuffer.allocate(25 + text.length + 32);
            token.put((byte) 0x80).putLong(1).put(aes.getIV()).put(text);
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(KEY, 0, 16, "HmacSHA256"));
            mac.update(token.array(), 0, token.position());
            return MaybeEncryptedRecord.newBuilder()
                    .setAlgorithm(MaybeEncryptedRecord.Algorithm.FERNET_AES_128_CBC)
                    .setData(ByteString.copyFrom(Base64.getUrlEncoder().encode(token.put(mac.doFinal()).array())))
                    .build()
                    .toByteString();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
