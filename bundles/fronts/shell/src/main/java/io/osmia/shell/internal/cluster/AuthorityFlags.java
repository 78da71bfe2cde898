package io.osmia.shell.internal.cluster;

import com.google.protobuf.ByteString;
import io.osmia.model.GoDuration;
import io.osmia.text.FileErrors;
import io.osmia.wire.swarmkit.CAConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for node certificates and their authority (rule 7.10). */
final class AuthorityFlags {

    @Option(names = {"--cert-expiry",
        "--certexpiry"}, paramLabel = "TIME", description = "Validity period of node certificates; at least 1h.")
    private @Nullable String certExpiry;

    @Option(names = "--rotate-ca", description = "Rotate the root CA to a new certificate, or to that of --ca-cert; every node gets a new certificate.")
    private boolean rotate;

    @Option(names = "--ca-cert", paramLabel = "FILE", description = "With --rotate-ca: the root to rotate to (PEM).")
    private @Nullable Path cert;

    @Option(names = "--ca-key", paramLabel = "FILE", description = "With --ca-cert: its key (PEM); without this flag, an external CA must have the key.")
    private @Nullable Path key;

    @Option(names = "--external-ca", paramLabel = "protocol=cfssl,url=URL", description = "External CA that signs instead of the managers; replaces all existing values, 'none' removes all. Also cacert=FILE. Repeatable.")
    private @Nullable List<String> externalCas;

    /** Validates the flags without a call. Throws IllegalArgumentException with a message for the user. */
    void check() {
        if (cert != null && !rotate) {
            throw new IllegalArgumentException(
                    "--ca-cert needs --rotate-ca: with a new root CA, each node gets a new certificate");
        }
        if (key != null && cert == null) {
            throw new IllegalArgumentException("--ca-key needs --ca-cert, the root certificate of that key");
        }
        mergeInto(CAConfig.newBuilder());
    }

    void mergeInto(CAConfig.Builder config) {
        if (certExpiry != null) {
            config.setNodeCertExpiry(GoDuration.parse(certExpiry));
        }
        if (externalCas != null) {
            config.clearExternalCas();
            if (!externalCas.equals(List.of("none"))) {
                externalCas.forEach(text -> config.addExternalCas(ExternalCaText.parse(text)));
            }
        }
        if (rotate) {
            config.setForceRotate(config.getForceRotate() + 1).clearSigningCaCert().clearSigningCaKey();
        }
        if (cert != null) {
            config.setSigningCaCert(file(cert));
        }
        if (key != null) {
            config.setSigningCaKey(file(key));
        }
    }

    /** The contents of the file; an error becomes an IllegalArgumentException. */
    static ByteString file(Path file) {
        try {
            return ByteString.copyFrom(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new IllegalArgumentException(FileErrors.text(file, e));
        }
    }
}
