package io.osmia.transport;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.osmia.GetUploadRequest;
import io.osmia.wire.osmia.GetUploadResponse;
import io.osmia.wire.osmia.JarUpload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Sends a plugin's jar, and continues after an outage from what has arrived. The receiver forgets an upload before it acts on it, so
 * no change is made twice.
 */
public final class JarSender {

    /** The bytes in one message. */
    public static final int CHUNK = 256 << 10;

    /** Makes one call, with the bytes from the upload's offset on. */
    @FunctionalInterface
    public interface Call<T> {
        T send(JarUpload upload) throws StatusException, IOException, InterruptedException;
    }

    /** The receiver's method {@code GetUpload}. */
    @FunctionalInterface
    public interface Query {
        GetUploadResponse ask(GetUploadRequest request) throws StatusException, InterruptedException;
    }

    private JarSender() {}

    /** SHA-256 of the file, hex. */
    public static String digest(Path jar) throws IOException {
        return MoreFiles.asByteSource(jar).hash(Hashing.sha256()).toString();
    }

    /** Throws the failure of the last call unless that has brought more bytes to the receiver. */
    public static <T> T send(Path jar, Call<T> call, Query query)
            throws StatusException, IOException, InterruptedException {
        JarUpload.Builder upload = JarUpload.newBuilder().setId(UUID.randomUUID().toString()).setDigest(digest(jar));
        GetUploadRequest question = GetUploadRequest.newBuilder().setId(upload.getId()).build();
        if (Files.size(jar) <= CHUNK) {
            return call.send(upload.build());
        }
        while (true) {
            try {
                return call.send(upload.build());
            } catch (StatusException | StatusRuntimeException e) {
                long arrived =
                        Reconnection.after(Status.fromThrowable(e), () -> query.ask(question).getSize()).orElse(0L);
                if (arrived <= upload.getOffset()) {
                    throw e;
                }
                upload.setOffset(arrived);
            }
        }
    }
}
