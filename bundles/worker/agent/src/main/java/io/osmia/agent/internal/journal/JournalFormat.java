package io.osmia.agent.internal.journal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.Gcm;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Byte format of the journal's files: {magic, format, body}. The body is encrypted and bound to the first two, since the
 * environment and the command of a task often have passwords.
 */
final class JournalFormat {

    private static final int TASK = 0x4f534d54; // OSMT
    private static final int STATUS = 0x4f534d53; // OSMS
    private static final int FORMAT = 2;
    private static final int HEADER = 2 * Integer.BYTES;
    private static final int LARGEST = 64 << 20;

    private final SecretKey key;

    JournalFormat(SecretKey key) {
        this.key = key;
    }

    byte[] task(Task task, boolean assigned, @Nullable TaskHandle handle) {
        return seal(TASK, out -> {
            out.writeBoolean(assigned);
            bytes(out, task.toBuilder().clearStatus().build().toByteArray());
            out.writeBoolean(handle != null);
            if (handle != null) {
                out.writeUTF(handle.taskId());
                out.writeUTF(handle.specDigest());
                out.writeUTF(handle.executorKind());
                out.writeInt(handle.version());
                bytes(out, handle.data());
            }
        });
    }

    byte[] status(TaskStatus status) {
        return seal(STATUS, out -> bytes(out, status.toByteArray()));
    }

    /** Reads the task file; the status of the entry is null. */
    JournalEntry readTask(byte[] file) throws IOException {
        DataInputStream in = open(TASK, file);
        boolean assigned = in.readBoolean();
        Task task = Task.parseFrom(bytes(in));
        TaskHandle handle = in.readBoolean()
                ? new TaskHandle(in.readUTF(), in.readUTF(), in.readUTF(), in.readInt(), bytes(in))
                : null;
        return new JournalEntry(task, assigned, handle, null);
    }

    TaskStatus readStatus(byte[] file) throws IOException {
        try {
            return TaskStatus.parseFrom(bytes(open(STATUS, file)));
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("not a task status", e);
        }
    }

    @FunctionalInterface
    private interface Body {
        void write(DataOutputStream out) throws IOException;
    }

    private byte[] seal(int magic, Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            body.write(out);
        } catch (IOException e) {
            throw new IllegalStateException("memory does not fail to write", e);
        }
        return seal(magic, bytes.toByteArray());
    }

    private byte[] seal(int magic, byte[] body) {
        byte[] header = ByteBuffer.allocate(HEADER).putInt(magic).putInt(FORMAT).array();
        byte[] file = Arrays.copyOf(header, HEADER + body.length + Gcm.OVERHEAD);
        Gcm.seal(key, header, body, body.length, file, HEADER);
        return file;
    }

    private DataInputStream open(int magic, byte[] file) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(file);
        if (file.length < HEADER || in.getInt() != magic) {
            throw new IOException("not a file of the task journal");
        }
        int format = in.getInt();
        if (format != FORMAT) {
            throw new IOException("format " + format + ", this version reads " + FORMAT);
        }
        try {
            return new DataInputStream(new ByteArrayInputStream(Gcm.open(key, Arrays.copyOf(file, HEADER), in)));
        } catch (AEADBadTagException e) {
            throw new IOException("it is damaged, or belongs to another key file", e);
        }
    }

    /** Converts an intact file of format 1, which is {magic, 1, body in clear, CRC-32C of all that}. Empty for any other file. */
    Optional<byte[]> converted(byte[] file) {
        ByteBuffer in = ByteBuffer.wrap(file);
        int end = file.length - Integer.BYTES;
        if (end < HEADER || in.getInt(Integer.BYTES) != 1) {
            return Optional.empty();
        }
        CRC32C checksum = new CRC32C();
        checksum.update(file, 0, end);
        return in.getInt(end) == (int) checksum.getValue()
                ? Optional.of(seal(in.getInt(0), Arrays.copyOfRange(file, HEADER, end)))
                : Optional.empty();
    }

    private static void bytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LARGEST) {
            throw new IOException("length " + length + " is out of range");
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new IOException("cut off");
        }
        return bytes;
    }
}
