package io.osmia.roles;

import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;
import io.osmia.wire.osmia.AuditRecord;

/** The audit records of this manager, for a way in that identifies its users itself, such as SSH. */
public interface AuditTrail {

    /** Metadata for calls on a channel of {@link Endpoints#openHere}: name, role, way and address of their user. */
    Metadata.Key<AuditRecord> USER =
            Metadata.Key.of("osmia-user-bin", ProtoUtils.metadataMarshaller(AuditRecord.getDefaultInstance()));

    /** Records a refusal that did not get as far as a call; time and manager are added. */
    void refusal(AuditRecord record);
}
