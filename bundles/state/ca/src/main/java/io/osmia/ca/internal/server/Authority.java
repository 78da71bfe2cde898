package io.osmia.ca.internal.server;

import com.google.protobuf.ByteString;
import io.osmia.ca.CaException;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Issuer;
import io.osmia.ca.root.RootCa;
import io.osmia.wire.swarmkit.CAConfig;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.RootCA;
import io.osmia.wire.swarmkit.RootRotation;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current signer of the cluster: its own root, or external CAs if any are configured for that root (rules 7.7.7,
 * 7.10.5).
 */
final class Authority {

    private static final String NO_SIGNER = "no valid signer found";

    /** Upper limit for validity periods: longer ones would exceed the dates that a certificate can hold. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    /** Used until the cluster object is known. */
    static final Authority NONE = new Authority(RootCA.getDefaultInstance(), CAConfig.getDefaultInstance());

    private final RootCA root;
    private final CAConfig config;
    private final @Nullable RootCa signer;
    /** Why there is no signer. */
    private final String fault;
    private final ByteString intermediates;
    private final List<String> urls;

    private Authority(RootCA root, CAConfig config) {
        this.root = root;
        this.config = config;
        RootRotation rotation = root.getRootRotation();
        boolean rotating = root.hasRootRotation();
        ByteString cert = rotating ? rotation.getCaCert() : root.getCaCert();
        ByteString key = rotating ? rotation.getCaKey() : root.getCaKey();
        intermediates = rotation.getCrossSignedCaCert();
        urls = ExternalUrls.of(config.getExternalCasList(), cert, root.getCaCert());
        RootCa local = null;
        String why = NO_SIGNER;
        if (!key.isEmpty()) {
            try {
                local = RootCa.signing(cert.toByteArray(), key.toByteArray());
            } catch (CaException unusable) {
                why = NO_SIGNER + ": " + unusable.getMessage();
            }
        }
        signer = local;
        fault = why;
    }

    static Authority of(@Nullable Cluster cluster) {
        return cluster == null
                ? NONE
                : new Authority(cluster.getRootCa(), cluster.getSpec().getCaConfig());
    }

    /** Whether {@link #of} would return an equal object for this cluster. */
    boolean isOf(Cluster cluster) {
        return root.equals(cluster.getRootCa()) && config.equals(cluster.getSpec().getCaConfig());
    }

    boolean isExternal() {
        return !urls.isEmpty();
    }

    /**
     * Lets an external CA sign. The request is checked first, so that an invalid one does not reach the CA. The CA
     * server's certificate must verify under the current root or, during a rotation, under the new one (rule 7.11.2).
     */
    IssuanceOutcome signExternally(SigningOrder order, String clusterId, Cfssl cfssl) {
        PublicKey key;
        try {
            key = Issuer.requestedKey(order.csr().toByteArray());
        } catch (CaException refused) {
            return new IssuanceOutcome.Refused(refused.getMessage());
        }
        ByteString roots = root.getCaCert().concat(root.getRootRotation().getCaCert());
        IssuanceOutcome outcome = cfssl.sign(urls, roots, CfsslRequest.leaf(order, clusterId));
        if (!(outcome instanceof IssuanceOutcome.Issued(var chain))) {
            return outcome;
        }
        return Certificates.same(Certificates.parse(chain.toByteArray()).getFirst().getPublicKey(), key)
                ? new IssuanceOutcome.Issued(chain.concat(intermediates))
                : new IssuanceOutcome.Refused("the external CA certified another key than that of the request");
    }

    /** Signs with the cluster's own key. */
    IssuanceOutcome sign(SigningOrder order, String clusterId, Instant now) {
        if (signer == null) {
            return new IssuanceOutcome.Later(fault);
        }
        try {
            byte[] leaf =
                    signer.sign(order.csr().toByteArray(), order.nodeId(), order.unit(), clusterId, expiry(), now);
            return new IssuanceOutcome.Issued(ByteString.copyFrom(leaf).concat(intermediates));
        } catch (CaException refused) {
            return new IssuanceOutcome.Refused(refused.getMessage());
        }
    }

    private Duration expiry() {
        return config.hasNodeCertExpiry()
                ? Duration.ofSeconds(Math.clamp(config.getNodeCertExpiry().getSeconds(), 0, LONGEST.toSeconds()))
                : RootCa.DEFAULT_EXPIRY;
    }
}
