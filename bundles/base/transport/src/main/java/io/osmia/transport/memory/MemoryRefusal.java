package io.osmia.transport.memory;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.Serial;

/** The {@link MemoryBudget} has no room. It is an exception, because it has to end parsers and calls. */
public final class MemoryRefusal extends StatusRuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    MemoryRefusal(long needed, long limit) {
        super(Status.RESOURCE_EXHAUSTED.withDescription(needed <= limit
                ? "this node is out of memory for concurrent requests; try again, or make fewer large calls"
                        + " at a time"
                : "this needs at least " + Math.ceilDiv(needed, 1 << 20)
                        + " MiB of the node's memory, and the limit for"
                        + " this caller is " + (limit >> 20)
                        + " MiB; send or ask for less, or set a larger OSMIA_HEAP"));
        this.temporary = needed <= limit;
    }

    /** Whether the same request can succeed later. */
    public boolean isTemporary() {
        return temporary;
    }

    /** The text for the caller. */
    public String reason() {
        return String.valueOf(getStatus().getDescription());
    }
}
