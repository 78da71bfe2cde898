package io.osmia.shell.internal.login;

import io.grpc.Channel;
import io.osmia.client.connect.Connections;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.cluster.ClientKey;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.transport.DeviceGrant;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ExchangeTokenRequest;
import io.osmia.wire.osmia.ExchangeTokenResponse;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.IssuerName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "login", description = "Exchange an OpenID Connect token for a certificate that is valid for an hour.", footer = {
    "", "It writes the folder that --certificates names. As in:",
    "  osmia login --host m1:4242 --certificates ./me --ca ca.pem --token token.txt"})
final class Login extends SessionCommand {

    private static final int LARGEST_TOKEN_KIB = 256;

    /** Marks a folder whose key the next login may replace. */
    private static final String MARK = "login";

    @Option(names = "--token", paramLabel = "FILE|-", description = "File with the token. Without it, you confirm the login in a browser.")
    private @Nullable String tokenFile;

    @Option(names = "--ca", paramLabel = "FILE", description = "The root certificate of the cluster. Default: that of the last login.")
    private @Nullable Path root;

    @Option(names = "--issuer", paramLabel = "NAME", description = "Use only this entry of 'osmia issuer ls'.")
    private String issuer = "";

    @Option(names = "--scope", paramLabel = "WORDS", description = "OAuth scopes for a browser login. Default: 'openid profile email'.")
    private String scope = DeviceGrant.USUAL_SCOPE;

    Login(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws GeneralSecurityException, InterruptedException {
        if (!session.sshHosts().isEmpty()
                || !(session.address() instanceof ManagerAddress.Remote(String address, Path folder))) {
            throw Failure.usage(
                    "a login needs --host HOST:PORT, and --certificates DIR, the folder in which to save your certificate");
        }
        if (Files.exists(folder.resolve(ClientKey.KEY_FILE)) || Files.exists(folder.resolve("key.pem"))) {
            requireMark(folder);
        }
        Path trusted = root == null ? folder.resolve(ClientKey.ROOT_FILE) : root;
        if (!Files.exists(trusted)) {
            throw Failure.usage(
                    trusted + " does not exist; give --ca FILE, a copy of a manager's certificates/swarm-root-ca.crt");
        }
        ClientKey key = ClientKey.generate();
        try (Connections connections = new Connections()) {
            Channel manager = connections.connectWithoutCertificate(address, trusted);
            String token =
                    tokenFile != null ? read(tokenFile)
                            : new DeviceFlow(session,
                                    LoginCommands.stub(manager)
                                            .getDeviceIssuer(IssuerName.newBuilder().setName(issuer).build()))
                                    .token(scope);
            ExchangeTokenResponse answer = LoginCommands.stub(manager).exchangeToken(ExchangeTokenRequest.newBuilder()
                    .setName(issuer).setToken(token).setPublicKey(key.publicKey()).build());
            IssuedCertificate holder = answer.getHolder();
            Files.createDirectories(folder,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.write(folder.resolve(MARK), List.of(holder.getName()));
            Files.write(folder.resolve("managers"), List.of(address.strip().split("\\s*,\\s*")));
            key.write(folder, answer.getIssued());
            Words.print(session.out(), "",
                    holder.getName() + " has a certificate as "
                            + LoginCommands.role(holder.getRole(), holder.getTeamsList()) + " until "
                            + Times.of(holder.getExpires()));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(folder, e));
        }
    }

    private static void requireMark(Path folder) {
        if (!Files.isRegularFile(folder.resolve(MARK))) {
            throw Failure.refused(folder
                    + " already has a key that is not from 'osmia login', and would be overwritten; name another folder");
        }
    }

    private String read(String file) {
        if (file.startsWith("eyJ") && file.split("\\.", -1).length == 3) {
            throw Failure.usage("--token takes a file, or - for standard input, and not the token itself");
        }
        try (InputStream in = file.equals("-") ? session.surroundings().in() : Files.newInputStream(Path.of(file))) {
            return TextFile.text(in, LARGEST_TOKEN_KIB).strip();
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file.equals("-") ? "standard input" : file, e));
        }
    }
}
