package io.osmia.shell.internal.gogo;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.osmia.roles.AuditTrail;
import io.osmia.wire.osmia.AuditRecord;

/**
 * The user of a shell, for the audit records.
 *
 * @param who name, role, way and address
 */
public record AuditedUser(AuditRecord who, AuditTrail trail) {

    /** Whoever can open the local socket. */
    static final AuditedUser LOCAL = new AuditedUser(AuditRecord.newBuilder().setWay("socket").build(), record -> {});

    /** Names the user in each call. */
    ClientInterceptor naming() {
        Metadata headers = new Metadata();
        headers.put(AuditTrail.USER, who);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Records a refusal by the shell itself. */
    public void refused(String method) {
        trail.refusal(who.toBuilder().setMethod(method).setResult(Status.Code.PERMISSION_DENIED.name()).build());
    }
}
