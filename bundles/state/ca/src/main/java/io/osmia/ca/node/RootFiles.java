package io.osmia.ca.node;

import io.osmia.ca.CaException;
import io.osmia.ca.internal.CertificateFiles;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.Pem;
import io.osmia.ca.internal.RootRules;
import io.osmia.ca.root.RootCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The root in a certificate directory, with its key if somebody has put it there (rule 7.2.4). */
record RootFiles(CertificateFiles files) {

    /** The root that the user has provided for a new cluster. */
    Optional<RootCa> seeded(Instant now) {
        if (!Files.exists(files.root())) {
            return Optional.empty();
        }
        RootCa seeded = root(Pem.plain(content(files.root())));
        if (!seeded.canSign()) {
            throw new CaException(files.root() + " is there without " + files.certificate().getFileName() + ", "
                    + files.key().getFileName() + " or " + files.rootKey().getFileName()
                    + ": put the missing files back, or remove it to initialize a new cluster");
        }
        RootRules.untimely(seeded.certificates(), now).ifPresent(why -> {
            throw new CaException("no cluster can be initialized with " + files.root() + ": " + why);
        });
        return Optional.of(seeded);
    }

    RootCa of(Identity identity) {
        return root(identity.rootPem());
    }

    private RootCa root(byte[] certificatePem) {
        try {
            return Files.exists(files.rootKey())
                    ? RootCa.signing(certificatePem, content(files.rootKey()))
                    : RootCa.trusting(certificatePem);
        } catch (CaException e) {
            Path file = Files.exists(files.rootKey()) ? files.rootKey() : files.root();
            throw new CaException("error while loading root CA in " + file + ": " + e.getMessage(), e);
        }
    }

    private byte[] content(Path file) {
        return files.read(file).orElseThrow(() -> new CaException(file + " is missing"));
    }
}
