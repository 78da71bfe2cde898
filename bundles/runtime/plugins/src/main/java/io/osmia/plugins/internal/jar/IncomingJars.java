package io.osmia.plugins.internal.jar;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.transport.JarSender;
import io.osmia.wire.osmia.JarUpload;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of the jars that are arriving, by the id of their upload. One that gets no bytes for ten minutes is deleted. Thread-safe. */
public final class IncomingJars {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingJars.class);
    private static final Executor LATER = CompletableFuture.delayedExecutor(10, TimeUnit.MINUTES);

    @FunctionalInterface
    public interface EmptyFiles {
        Path create() throws IOException;
    }

    private final EmptyFiles emptyFiles;
    private final Map<String, Path> files = new HashMap<>(); // guarded by this

    public IncomingJars(EmptyFiles emptyFiles) {
        this.emptyFiles = emptyFiles;
    }

    /** The bytes that have arrived; 0 for an unknown upload. */
    public synchronized long size(String id) {
        return files.get(id) instanceof Path file ? file.toFile().length() : 0;
    }

    /** @param upload the default instance if the sender cannot continue it */
    public Part open(JarUpload upload) {
        return new Part(upload);
    }

    private synchronized Path file(String id) throws IOException {
        Path file = files.get(id);
        if (file == null) {
            file = emptyFiles.create();
            files.put(id, file);
            LATER.execute(() -> expire(id, 0));
        }
        return file;
    }

    private synchronized void expire(String id, long formerSize) {
        long size = size(id);
        if (size > formerSize) {
            LATER.execute(() -> expire(id, size));
        } else {
            delete(id);
        }
    }

    private synchronized void delete(String id) {
        if (files.remove(id) instanceof Path file && !file.toFile().delete()) {
            LOG.info("plugins: cannot delete {}", file);
        }
    }

    /** Deletes all files. */
    public synchronized void clear() {
        List.copyOf(files.keySet()).forEach(this::delete);
    }

    /** Writes at a position, since a broken call can still deliver bytes that its successor repeats. */
    private synchronized void write(String id, long position, ByteString chunk) throws IOException, StatusException {
        if (position < 0 || position > size(id)) {
            throw Status.FAILED_PRECONDITION.withDescription("the start of the jar is missing; send it again")
                    .asException();
        }
        if (position + chunk.size() > JarReader.MAX_BYTES) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("the jar is larger than " + (JarReader.MAX_BYTES >> 20) + " MiB")
                    .asException();
        }
        try (SeekableByteChannel out = Files.newByteChannel(file(id), StandardOpenOption.WRITE)) {
            chunk.writeTo(Channels.newOutputStream(out.position(position)));
        }
    }

    /** No call writes to the file after this, so it can be hashed without the lock. */
    private synchronized Path take(String id) throws IOException {
        Path file = file(id);
        files.remove(id);
        return file;
    }

    /** What one call brings of a jar. For one thread at a time. */
    public final class Part {

        private final JarUpload upload;
        private final String id;
        private long position;

        private Part(JarUpload upload) {
            this.upload = upload;
            this.id = upload.getId().isEmpty() ? UUID.randomUUID().toString() : upload.getId();
            this.position = upload.getOffset();
        }

        public void append(ByteString chunk) throws IOException, StatusException {
            write(id, position, chunk);
            position += chunk.size();
        }

        public String id() {
            return id;
        }

        /** The position of the next byte in the jar. */
        public long position() {
            return position;
        }

        /** The whole jar, which the caller has to delete. */
        public Path complete() throws IOException, StatusException {
            Path file = take(id);
            try {
                if (!upload.getDigest().isEmpty() && !upload.getDigest().equals(JarSender.digest(file))) {
                    throw Status.FAILED_PRECONDITION.withDescription("the jar has arrived with a wrong digest")
                            .asException();
                }
                return file;
            } catch (IOException | StatusException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        }

        /** The call has broken off. Its bytes stay if the sender can continue. */
        public void suspend() {
            if (upload.getId().isEmpty()) {
                discard();
            }
        }

        public void discard() {
            delete(id);
        }
    }
}
