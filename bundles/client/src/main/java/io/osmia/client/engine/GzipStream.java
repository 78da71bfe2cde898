package io.osmia.client.engine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses a stream as it is read. Each piece is a gzip member, and engines read any number of those as one file. */
final class GzipStream extends InputStream {

    private static final int PIECE = 1 << 20;

    private final InputStream source;
    private InputStream compressed = nullInputStream();

    GzipStream(InputStream source) {
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        return fill() ? compressed.read() : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return fill() ? compressed.read(into, offset, length) : -1;
    }

    private boolean fill() throws IOException {
        if (compressed.available() > 0) {
            return true;
        }
        byte[] piece = source.readNBytes(PIECE);
        if (piece.length == 0) {
            return false;
        }
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream out = new FastGzip(member)) {
            out.write(piece);
        }
        compressed = new ByteArrayInputStream(member.toByteArray());
        return true;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    /** The default level is slower than a local network. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, 64 << 10);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
