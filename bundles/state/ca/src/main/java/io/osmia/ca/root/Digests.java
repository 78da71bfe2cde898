package io.osmia.ca.root;

import io.osmia.model.Sha256;
import java.util.HexFormat;

/** SHA-256 digests of the data that the cluster pins. */
final class Digests {

    static final int SHA256_BYTES = 32;

    private Digests() {}

    /** {@code sha256:<hex>} as in cluster.root_ca.ca_cert_hash (rule 7.2.3). */
    static String named(byte[] data) {
        return "sha256:" + HexFormat.of().formatHex(Sha256.of(data));
    }
}
