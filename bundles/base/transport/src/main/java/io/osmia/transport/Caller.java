package io.osmia.transport;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Credentials;
import io.osmia.wire.ClientRole;
import java.util.List;

/**
 * The caller of a gRPC method. The listeners put it into the call's context before any handler runs.
 *
 * @param nodeId common name of the certificate; this manager's id for calls on the local socket (rule 0.9)
 * @param role {@code swarm-manager}, {@code swarm-worker}, a {@link ClientRole#inCertificate(List) role of a client}, or empty
 *     without a certificate
 * @param organization cluster id of the certificate; empty without one
 * @param remoteAddress host:port of the peer
 * @param local whether the call came in on the local socket
 * @param expired whether the certificate has expired or is not valid yet: then the caller may only renew it
 * @param forwarded whether another manager forwarded the call; the other parts then describe the original caller
 */
public record Caller(
        String nodeId,
        String role,
        String organization,
        String remoteAddress,
        boolean local,
        boolean expired,
        boolean forwarded) {

    public Caller(String nodeId, String role, String organization, String remoteAddress, boolean local) {
        this(nodeId, role, organization, remoteAddress, local, false, false);
    }

    public static final Context.Key<Caller> KEY = Context.key("osmia-caller");

    /** The attribute of a call with the user of its connection or in-process channel. */
    public static final Attributes.Key<ApiUser> USER = Attributes.Key.create("osmia-user");

    /** The header of a call that a node makes for a task: the id of the task. */
    public static final Metadata.Key<String> TASK = Metadata.Key.of("osmia-task", Metadata.ASCII_STRING_MARSHALLER);

    /** Begins the name under which a node calls for its tasks. Names in certificates have no colon. */
    public static final String TASKS_OF = "tasks:";

    /** Whether the call comes from the viewer's socket of a task. */
    public boolean isTask() {
        return nodeId.startsWith(TASKS_OF);
    }

    /** Whether the caller is a person or a program, and not a node. */
    public boolean isClient() {
        return ClientRole.ofCertificate(role).isPresent();
    }

    /** Whether the caller reaches only the objects of its {@link #teams}. */
    public boolean isLimited() {
        return ClientRole.isLimited(role);
    }

    public List<String> teams() {
        return ClientRole.teams(role);
    }

    /** The role of the current call's caller; empty outside of a call. */
    public static String currentRole() {
        Caller caller = KEY.get();
        return caller == null ? "" : caller.role();
    }

    /** Whether the current call is that of a viewer; false outside of a call. */
    public static boolean isViewer() {
        return currentRole().startsWith(Credentials.VIEWER_NAME);
    }

    /**
     * The caller of the current call.
     *
     * @throws IllegalStateException outside of a call
     */
    public static Caller current() {
        Caller caller = KEY.get();
        if (caller == null) {
            throw new IllegalStateException("no gRPC call on this thread");
        }
        return caller;
    }
}
