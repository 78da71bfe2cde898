package io.osmia.executor.shared.engine;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The engine's format for several streams over one connection: each frame has a header of 8 bytes (rule 6.15.11). */
public final class Frames {

    private static final int LARGEST = 16 << 20;

    private final DataInputStream in;

    public Frames(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /** The stream of a frame. */
    public enum Source {
        STDOUT,
        STDERR,
        /** An error message of the engine itself; nothing follows it. */
        ENGINE
    }

    /** A piece of one stream. */
    public record Frame(Source source, byte[] data) {}

    /** The next frame; empty at the end. */
    public Optional<Frame> next() throws IOException {
        int stream = in.read();
        if (stream < 0) {
            return Optional.empty();
        }
        in.skipNBytes(3);
        int length = in.readInt();
        if (length < 0 || length > LARGEST) {
            throw new IOException("a frame of " + length + " bytes");
        }
        byte[] data = in.readNBytes(length);
        if (data.length < length) {
            throw new EOFException("the stream ended within a frame");
        }
        Source source = switch (stream) {
            case 2 -> Source.STDERR;
            case 3 -> Source.ENGINE;
            default -> Source.STDOUT;
        };
        return Optional.of(new Frame(source, data));
    }
}
