package io.osmia.shell.internal.cluster;

import com.google.protobuf.Timestamp;
import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.QuotedWords;
import io.osmia.wire.ClientRole;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.IssueClientCertificateRequest;
import io.osmia.wire.osmia.IssueClientCertificateResponse;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.ListClientCertificatesRequest;
import io.osmia.wire.osmia.RevokeClientCertificatesRequest;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "certificate", description = "Issue a certificate for a person or a program that uses the API, or list them.", footer = {
    "",
    "A viewer can read everything except join tokens and keys; an operator can also make changes.",
    "A deployer can read and change the stacks of its teams.",
    "The private key is generated locally and is never sent. As in:",
    "  osmia cluster certificate anna ./anna --role viewer --expires 720h",
    "  osmia cluster certificate --revoke anna",
    "Without a name it lists the certificates that were issued."})
final class ClusterCertificate extends SessionCommand {

    private static final Set<PosixFilePermission> PRIVATE_FOLDER = PosixFilePermissions.fromString("rwx------");

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Name of the holder; give each person and program its own.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "DIR", description = "New folder for the certificate and its key, for use with --certificates or DOCKER_CERT_PATH.")
    private @Nullable Path folder;

    @Option(names = "--role", paramLabel = "viewer|deployer|operator", description = "Role of the holder. Default: viewer.")
    private ClientRole role = ClientRole.VIEWER;

    @Option(names = "--team", paramLabel = "TEAM", split = ",", description = "Limit a viewer or a deployer to the stacks of these teams.")
    private List<String> teams = new ArrayList<>();

    @Option(names = "--expires", paramLabel = "TIME", description = "Validity of the certificate. Default: 720h.")
    private String expires = "720h";

    @Option(names = "--revoke", description = "Revoke all certificates with this name.")
    private boolean revoke;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ClusterCertificate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException, GeneralSecurityException {
        Path given = folder;
        if (name.isEmpty() && given == null && !revoke) {
            list();
            return;
        }
        if (revoke == (given != null) || (revoke && name.isEmpty())) {
            throw Failure.usage(revoke
                    ? "--revoke takes a name and no folder"
                    : "give the folder for the certificate as well, such as ./" + name);
        }
        if (given == null) {
            boolean unknown = session.clientCertificates()
                    .revokeClientCertificates(RevokeClientCertificatesRequest.newBuilder().setName(name).build())
                    .getUnknown();
            if (unknown) {
                Words.print(session.err(), "", "osmia: no certificate of " + name
                        + " is on record; check the name in the list of 'osmia cluster certificate'");
            }
            session.out().println("certificates of " + name + " are revoked");
            return;
        }
        issue(given);
    }

    private void list() {
        List<IssuedCertificate> all = session.clientCertificates()
                .listClientCertificates(ListClientCertificatesRequest.getDefaultInstance())
                .getCertificatesList();
        if (output.printedJson(session.out(), all)) {
            return;
        }
        TextTable table = new TextTable("Name", "Role", "Issued", "Expires", "State");
        for (IssuedCertificate one : all) {
            String state = Times.of(one.getExpires()).isAfter(session.now()) ? "issued" : "expired";
            table.row(one.getName(), withTeams(one.getRole(), one.getTeamsList()), time(one.getIssued()),
                    time(one.getExpires()),
                    one.getRevoked() ? "revoked" : state);
        }
        table.print(session.out());
    }

    private static String withTeams(String role, List<String> teams) {
        return teams.isEmpty() ? role : role + " of " + String.join(",", teams);
    }

    private static String time(Timestamp time) {
        return time.getSeconds() == 0 ? "" : Instant.ofEpochSecond(time.getSeconds()).toString();
    }

    private void issue(Path given) throws IOException, GeneralSecurityException {
        if (role == (teams.isEmpty() ? ClientRole.DEPLOYER : ClientRole.OPERATOR)) {
            throw Failure.usage(teams.isEmpty() ? "a deployer needs --team"
                    : "an operator cannot be limited to teams; use --role deployer");
        }
        Instant end = end();
        Path made = make(given);
        ClientKey key = ClientKey.generate();
        IssueClientCertificateResponse issued;
        try {
            issued = session.clientCertificates().issueClientCertificate(IssueClientCertificateRequest.newBuilder()
                    .setName(name)
                    .setRole(role.inRequest(teams))
                    .addAllTeams(teams)
                    .setExpires(Times.of(end))
                    .setPublicKey(key.publicKey())
                    .build());
        } catch (RuntimeException refused) {
            Files.delete(made);
            throw refused;
        }
        key.write(made, issued);
        Files.write(made.resolve("managers"), ManagerNodes.addresses(ManagerNodes.ask(session)));
        Words.print(session.out(), "",
                name + " has a certificate as " + withTeams(role.word(), teams) + " until " + end
                        + ". To use it:");
        session.out().println();
        String address = ManagerNodes.address(session).orElse("HOST:PORT");
        Words.printCommand(session.out(), "osmia --host " + address,
                "--certificates " + QuotedWords.quote(made.toString()),
                "node ls");
    }

    private Instant end() {
        try {
            return session.now().plus(Times.of(GoDuration.parse(expires))).truncatedTo(ChronoUnit.SECONDS);
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--expires: " + e.getMessage());
        }
    }

    private static Path make(Path given) throws IOException {
        FileAttribute<?> own = PosixFilePermissions.asFileAttribute(PRIVATE_FOLDER);
        try {
            return Files.createDirectory(given.toAbsolutePath().normalize(), own);
        } catch (FileAlreadyExistsException e) {
            throw Failure.refused(given + " already exists; name a new folder");
        }
    }

}
