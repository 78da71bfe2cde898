package io.osmia.ca.node;

import io.osmia.ca.CaException;
import io.osmia.ca.CaRefusedException;
import io.osmia.ca.internal.server.Cfssl;
import io.osmia.ca.internal.server.RootChange;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.wire.swarmkit.CAConfig;
import io.osmia.wire.swarmkit.ExternalCA;
import io.osmia.wire.swarmkit.RootCA;

/** Computes the cluster's root after a change of its CA configuration (rule 7.10). */
public final class CaConfiguration {

    private final Credentials credentials;
    private final Clock clock;

    /**
     * @param credentials provide the client certificate for external CAs
     */
    public CaConfiguration(Credentials credentials, Clock clock) {
        this.credentials = credentials;
        this.clock = clock;
    }

    private static void check(ExternalCA external) {
        try {
            if (!external.getCaCert().isEmpty()) {
                RootCa.trusting(external.getCaCert().toByteArray());
            }
        } catch (CaException e) {
            throw new CaRefusedException("the certificate (cacert) given for the external CA " + external.getUrl()
                    + " cannot be used: " + e.getMessage());
        }
    }

    /**
     * Returns the root to store together with the new configuration; the current root when nothing changes. This may
     * ask external CAs, for up to 5 s each, so do not call it within a transaction. Before storing the result, check
     * that the root is still the current one.
     *
     * @param current root_ca of the stored cluster
     * @param stored ca_config of the present spec
     * @param wanted ca_config of the new spec
     * @throws CaRefusedException when the change is not possible; message and status code are meant for the client
     */
    public RootCA next(RootCA current, CAConfig stored, CAConfig wanted) {
        wanted.getExternalCasList().stream()
                .filter(external -> !stored.getExternalCasList().contains(external))
                .forEach(CaConfiguration::check);
        try (Cfssl external = new Cfssl(credentials.keyManager())) {
            return RootChange.next(current, wanted, external, clock.now());
        }
    }
}
