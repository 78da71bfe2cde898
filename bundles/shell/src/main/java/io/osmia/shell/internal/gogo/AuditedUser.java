package io.osmia.shell.internal.gogo;

import io.grpc.Status;
import io.osmia.roles.ApiUser;
import io.osmia.roles.AuditTrail;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.AuditRecord;

/**
 * The user of a shell.
 *
 * @param who name, role, way and address
 */
public record AuditedUser(AuditRecord who, AuditTrail trail) {

    /** Whoever can open the local socket. */
    static final AuditedUser LOCAL = new AuditedUser(AuditRecord.newBuilder().setWay("socket").build(), record -> {});

    /** An operator counts as the administrator, because Gogo's language reaches every object of the node anyway. */
    ApiUser as(ClientRole role) {
        return role == ClientRole.OPERATOR
                ? new ApiUser.Administrator(who.getName(), who.getWay(), who.getAddress())
                : new ApiUser.Named(who.getName(), role, who.getWay(), who.getAddress());
    }

    /** Records a refusal by the shell itself. */
    public void refused(String method) {
        trail.refusal(who.toBuilder().setMethod(method).setResult(Status.Code.PERMISSION_DENIED.name()).build());
    }
}
