package io.osmia.ca.internal.server;

import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Issuer;
import io.osmia.ca.internal.PrivateKeys;
import io.osmia.ca.internal.SigningKeys;
import io.osmia.ca.internal.Subject;
import io.osmia.roles.Clock;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.ServerCertificates;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Cluster;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Signs on any manager, with the root key in its copy of the store. During a rotation that is the former root, which clients
 * from before and during the rotation trust.
 */
@Component
public final class ServerCertificateSigner implements ServerCertificates {

    private static final Duration VALIDITY = Duration.ofDays(7);

    private final Store store;
    private final ManagerRole role;
    private final Clock clock;

    @Activate
    public ServerCertificateSigner(@Reference Store store, @Reference ManagerRole role, @Reference Clock clock) {
        this.store = store;
        this.role = role;
        this.clock = clock;
    }

    @Override
    public Optional<KeyStore.PrivateKeyEntry> issue(Collection<String> names) {
        Cluster cluster = store.view().get(Table.CLUSTERS, role.clusterId());
        if (cluster == null || cluster.getRootCa().getCaKey().isEmpty()) {
            return Optional.empty();
        }
        KeyPair pair = PrivateKeys.generate();
        Instant now = clock.now();
        X509Certificate certificate = Issuer.server(
                Certificates.parse(cluster.getRootCa().getCaCert().toByteArray()).getFirst(),
                SigningKeys.parse(cluster.getRootCa().getCaKey().toByteArray()),
                pair.getPublic(),
                new Subject(role.nodeId(), "osmia-server", role.clusterId()),
                names,
                now.plus(VALIDITY),
                now);
        return Optional.of(new KeyStore.PrivateKeyEntry(pair.getPrivate(), new X509Certificate[] {certificate}));
    }
}
