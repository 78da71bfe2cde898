package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.IssueClientCertificateRequest;
import io.osmia.wire.osmia.RevokeClientCertificatesRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code cluster certificate}. */
class CertificateTest {

    private Cli cli;
    private Path folder;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
        folder = cli.folder().resolve("anna");
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void atATerminalALongCommandIsContinuedOnFurtherLines() {
        cli.atTerminal = true;
        Path deep = folder.resolveSibling("certificates of anna");
        assertThat(cli.run("cluster", "certificate", "anna", deep.toString()).out())
                .endsWith(" \\\n        --certificates '" + deep + "' \\\n        node ls\n");
    }

    @Test
    void theKeyStaysHereAndTheCertificateIsStoredWithIt() throws Exception {
        Cli.Result result =
                cli.run("cluster", "certificate", "anna", folder.toString(), "--role", "operator", "--expires", "24h");
        assertThat(result.err()).isEmpty();
        assertThat(result.out())
                .startsWith("anna has a certificate as operator until 2027-01-16T08:00:00Z")
                .endsWith("--certificates " + folder + " node ls\n");
        var request = (IssueClientCertificateRequest) cli.manager.issued.getFirst();
        assertThat(request.getName()).isEqualTo("anna");
        assertThat(request.getRole()).isEqualTo(IssueClientCertificateRequest.Role.OPERATOR);
        assertThat(request.getExpires().getSeconds()).isEqualTo(Cli.NOW + 86_400);
        assertThat(isPair(Files.readString(folder.resolve("swarm-node.key")), request.getPublicKey().toByteArray()))
                .isTrue();
        assertThat(folder.resolve("swarm-node.crt")).hasBinaryContent(Samples.certificate().toByteArray());
        assertThat(folder.resolve("swarm-root-ca.crt")).isRegularFile();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder))).isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("swarm-node.key"))))
                .isEqualTo("rw-------");
    }

    private static boolean isPair(String pem, byte[] publicKey) throws Exception {
        byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
        KeyFactory factory = KeyFactory.getInstance("EC");
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(factory.generatePrivate(new PKCS8EncodedKeySpec(der)));
        byte[] signed = signature.sign();
        signature.initVerify(factory.generatePublic(new X509EncodedKeySpec(publicKey)));
        return signature.verify(signed);
    }

    @Test
    void nothingIsOverwrittenAndARefusalLeavesNothingBehind() throws IOException {
        assertThat(cli.run("cluster", "certificate", "refused", folder.toString()).err())
                .isEqualTo("osmia: no such client\n");
        assertThat(folder).doesNotExist();
        Files.createDirectory(folder);
        assertThat(cli.run("cluster", "certificate", "anna", folder.toString()).err()).contains("already exists");
        assertThat(cli.manager.issued).hasSize(1);
    }

    @Test
    void aNameIsRevoked() {
        assertThat(cli.run("cluster", "certificate", "--revoke", "anna").out())
                .isEqualTo("certificates of anna are revoked\n");
        assertThat(cli.manager.issued)
                .containsExactly(RevokeClientCertificatesRequest.newBuilder().setName("anna").build());
        assertThat(cli.run("cluster", "certificate", "anna").err()).contains("give the folder");
        assertThat(cli.run("cluster", "certificate", "anna", "x", "--revoke").err()).contains("no folder");
    }
}
