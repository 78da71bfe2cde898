package io.osmia.http.server;

import io.osmia.http.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;

/** The body of a request, as a blocking stream. */
final class RequestBody extends InputStream {

    private final Inbound inbound;
    private final Duration patience;
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean last;

    /** @param patience longest wait for the next bytes */
    RequestBody(Inbound inbound, Duration patience) {
        this.inbound = inbound;
        this.patience = patience;
    }

    @Override
    public int read() throws IOException {
        return fill() ? current.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        // Parts that have arrived are joined, since a reader that passes them on pays for each read.
        int total = 0;
        do {
            int count = Math.min(length - total, current.remaining());
            current.get(into, offset + total, count);
            total += count;
        } while (total < length && inbound.hasData() && fill());
        return total;
    }

    private boolean fill() throws IOException {
        while (!current.hasRemaining() && !last) {
            if (inbound.take(patience) instanceof Inbound.Data data) {
                current = ByteBuffer.wrap(data.bytes());
                last = data.last();
            } else if (inbound.isRaw()) {
                last = true;
            } else {
                throw new HttpException(400, "the request ends before its body does");
            }
        }
        return current.hasRemaining();
    }
}
