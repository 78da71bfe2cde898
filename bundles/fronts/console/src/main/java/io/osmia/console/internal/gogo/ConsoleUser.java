package io.osmia.console.internal.gogo;

import io.grpc.Status;
import io.osmia.roles.ApiUser;
import io.osmia.transport.SshLogin;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.AuditRecord;
import java.util.List;

/** The user of a console. Name, way and address are those of {@link ApiUser}. */
public record ConsoleUser(String name, ClientRole role, String way, String address, List<String> teams) {

    /** Anybody who can open the control socket. */
    static final ConsoleUser LOCAL = new ConsoleUser("", ClientRole.OPERATOR, ApiUser.LOCAL.way(), "", List.of());

    /** The user of the current call on the control socket. */
    static ConsoleUser ofSocket() {
        SshLogin login = SshLogin.CURRENT.get();
        return login == null ? LOCAL
                : new ConsoleUser(login.name(), ClientRole.OPERATOR, LOCAL.way(), login.address(), List.of());
    }

    /** An operator counts as the administrator, because Gogo's language reaches every object of the node anyway. */
    ApiUser forApi() {
        return role == ClientRole.OPERATOR
                ? new ApiUser.Administrator(name, way, address)
                : new ApiUser.Named(name, role, way, address, teams);
    }

    /** The audit record of a refusal that involved no call of the API. */
    public AuditRecord refusalOf(String method) {
        return AuditRecord.newBuilder()
                .setName(name)
                .setRole(role.word())
                .setWay(way)
                .setAddress(address)
                .setMethod(method)
                .setResult(Status.Code.PERMISSION_DENIED.name())
                .build();
    }
}
