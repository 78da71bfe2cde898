package io.osmia.http;

import io.osmia.transport.memory.MemoryRefusal;
import java.io.IOException;
import java.io.Serial;

/** Refuses a request. The client gets the status and the message. */
public final class HttpException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final int status;

    public HttpException(int status, String message) {
        super(message);
        this.status = status;
    }

    public HttpException(MemoryRefusal refusal) {
        this(refusal.isTemporary() ? 503 : 413, refusal.reason());
    }

    public int status() {
        return status;
    }
}
