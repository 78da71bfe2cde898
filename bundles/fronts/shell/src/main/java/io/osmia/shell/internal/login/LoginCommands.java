package io.osmia.shell.internal.login;

import io.grpc.Channel;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Entry;
import io.osmia.wire.osmia.LoginsGrpc;
import java.util.List;

/** {@code osmia login} and {@code osmia issuer}. */
public final class LoginCommands {

    public static final Entry LOGIN = Entry.command("login", Login::new);

    public static final Entry ISSUERS = Entry.group("issuer",
            "Manage trusted OIDC issuers, such as a CI system or an identity provider.", List.of(
                    Entry.command("set", IssuerSet::new).calling("Logins/SetIssuer"),
                    Entry.command("ls", IssuerLs::new).calling("Logins/ListIssuers"),
                    Entry.command("rm", IssuerRm::new).calling("Logins/RemoveIssuer")));

    private LoginCommands() {}

    static LoginsGrpc.LoginsBlockingStub stub(Channel manager) {
        return LoginsGrpc.newBlockingStub(manager).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
    }

    static String role(String role, List<String> teams) {
        return teams.isEmpty() ? role : role + " of " + String.join(",", teams);
    }
}
