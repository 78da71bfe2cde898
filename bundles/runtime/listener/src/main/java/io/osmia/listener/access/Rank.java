package io.osmia.listener.access;

import io.osmia.roles.Credentials;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.ClientRole;

/** The rights of a caller. Each rank has audit files of its own. */
public enum Rank {
    /** The local socket and managers. */
    MANAGER(""),
    OPERATOR("-operator"),
    DEPLOYER("-deployer"),
    WORKER("-worker"),
    VIEWER("-viewer"),
    /** Without a certificate, or with one that is revoked or has expired. */
    NOBODY("-anonymous");

    private final String suffix;

    Rank(String suffix) {
        this.suffix = suffix;
    }

    /** @param role as in a certificate, or the word for a client's role */
    public static Rank of(String role) {
        return switch (role) {
            case Credentials.MANAGER_NAME -> MANAGER;
            case Credentials.WORKER_NAME -> WORKER;
            default -> ClientRole.ofCertificate(role).or(() -> ClientRole.of(role))
                    .map(client -> valueOf(client.name()))
                    .orElse(NOBODY);
        };
    }

    public MemoryShare share() {
        return switch (this) {
            case NOBODY -> MemoryShare.ANONYMOUS;
            case VIEWER, DEPLOYER -> MemoryShare.VIEWERS;
            case MANAGER, OPERATOR, WORKER -> MemoryShare.OPERATORS;
        };
    }

    public String file(String kind) {
        return "audit/" + kind + suffix + ".jsonl";
    }
}
