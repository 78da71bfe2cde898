package io.osmia.shell.internal.login;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.TrustedIssuer;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "set", description = "Trust an OIDC issuer: grant a role to its tokens that have certain claims.")
final class IssuerSet extends SessionCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of this entry, which replaces one of the same name.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "URL", description = "The issuer, exactly as in the claim iss.")
    private String url = "";

    @Option(names = "--audience", required = true, paramLabel = "TEXT", description = "Required in the claim aud. For the device flow, the id of the client.")
    private String audience = "";

    @Option(names = "--claim", required = true, paramLabel = "KEY=PATTERN", description = "A claim that has to match; * stands for any text. Repeatable.")
    private List<String> claims = new ArrayList<>();

    @Option(names = "--role", paramLabel = "viewer|deployer|operator", description = "Role of the holder. Default: viewer.")
    private ClientRole role = ClientRole.VIEWER;

    @Option(names = "--team", paramLabel = "TEAM", split = ",", description = "Limit a viewer or a deployer to the stacks of these teams.")
    private List<String> teams = new ArrayList<>();

    @Option(names = "--name-claim", paramLabel = "KEY", description = "The claim that names the holder in audit records. Default: sub.")
    private String nameClaim = "sub";

    @Option(names = "--device", description = "Let people log in with a browser.")
    private boolean device;

    @Option(names = "--client-secret", paramLabel = "TEXT", description = "Client secret, if the device flow requires one, as Google's does. Anybody can read it.")
    private String clientSecret = "";

    IssuerSet(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        TrustedIssuer.Builder issuer = TrustedIssuer.newBuilder().setName(name).setUrl(url).setAudience(audience)
                .setRole(role.word()).addAllTeams(teams).setNameClaim(nameClaim).setDevice(device)
                .setClientSecret(clientSecret);
        for (String claim : claims) {
            String[] pair = claim.split("=", 2);
            if (pair.length < 2 || issuer.containsClaims(pair[0])) {
                throw Failure.usage("--claim takes KEY=PATTERN, and each key once, not '" + claim + "'");
            }
            issuer.putClaims(pair[0], pair[1]);
        }
        session.out().println(LoginCommands.stub(session.client().channel()).setIssuer(issuer.build()).getName());
    }
}
