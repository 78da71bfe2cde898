package io.osmia.console.internal.gogo;

import com.google.protobuf.ByteString;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.LinkedBlockingQueue;

/** The data of a gRPC request stream as an input stream. The next message is requested when reading of one begins. */
final class CallInput extends InputStream {

    private static final ByteString END = ByteString.copyFromUtf8("end"); // compared by identity

    private final LinkedBlockingQueue<ByteString> parts = new LinkedBlockingQueue<>();
    private final Runnable more;
    private ByteString current = ByteString.EMPTY;
    private int at;

    CallInput(Runnable more) {
        this.more = more;
    }

    void add(ByteString part) {
        parts.add(part);
    }

    void end() {
        parts.add(END);
    }

    @Override
    public int read() throws InterruptedIOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws InterruptedIOException {
        while (at == current.size()) {
            if (!advance()) {
                return -1;
            }
        }
        int count = Math.min(length, current.size() - at);
        current.copyTo(into, at, offset, count);
        at += count;
        return count;
    }

    @SuppressWarnings("ReferenceEquality") // a message may have the same bytes as END
    private boolean advance() throws InterruptedIOException {
        try {
            ByteString next = parts.take();
            if (next == END) {
                parts.add(END); // later reads see the end too
                return false;
            }
            current = next;
            at = 0;
            more.run();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
