package io.osmia.roles;

import io.osmia.wire.osmia.AuditRecord;

/** The audit records of this manager, for fronts that authenticate their users themselves, such as SSH. */
public interface AuditTrail {

    /** Records a refusal by the front itself, before any call of the API. The time and the manager's id are added. */
    void refusal(AuditRecord record);
}
