package io.osmia.transport.memory;

import io.osmia.wire.ClientRole;

/** The callers that use one part of the {@link MemoryBudget} together. Callers with few rights cannot take all of it. */
public enum MemoryShare {
    /** Without a valid certificate or session. */
    ANONYMOUS(1),
    VIEWERS(5),
    /** Also nodes and the local administrator. */
    OPERATORS(8);

    private final int eighths;

    MemoryShare(int eighths) {
        this.eighths = eighths;
    }

    public static MemoryShare of(ClientRole role) {
        return role == ClientRole.OPERATOR ? OPERATORS : VIEWERS;
    }

    long limit(long capacity) {
        return capacity / 8 * eighths;
    }
}
