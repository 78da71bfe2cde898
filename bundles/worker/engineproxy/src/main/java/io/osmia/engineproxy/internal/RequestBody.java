package io.osmia.engineproxy.internal;

import io.grpc.StatusException;
import io.osmia.transport.ResumableCall;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import java.io.IOException;
import java.io.InputStream;

/** The archive that a client sends, as a stream. */
final class RequestBody extends InputStream {

    private final ResumableCall<EngineOutput, EngineInput> leader;
    private InputStream unread = nullInputStream();
    private boolean ended;

    RequestBody(ResumableCall<EngineOutput, EngineInput> leader) {
        this.leader = leader;
    }

    @Override
    public int read() throws IOException {
        return fill() ? unread.read() : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return fill() ? unread.read(into, offset, length) : -1;
    }

    private boolean fill() throws IOException {
        try {
            while (unread.available() == 0 && !ended) {
                EngineInput next = leader.read();
                unread = next == null ? nullInputStream() : next.getData().newInput();
                ended = next == null || next.getEnd();
            }
            return unread.available() > 0;
        } catch (StatusException e) {
            throw new IOException("the client has gone", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request has ended", e);
        }
    }
}
