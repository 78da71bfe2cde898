package io.osmia.ca.node;

import com.google.protobuf.util.Durations;
import io.osmia.ca.CaException;
import io.osmia.ca.KeyOptions;
import io.osmia.ca.internal.CertificateFiles;
import io.osmia.ca.internal.CertificateLoader;
import io.osmia.ca.internal.CertificateSet;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Chain;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.Kek;
import io.osmia.ca.internal.NodeKey;
import io.osmia.ca.internal.PrivateKeys;
import io.osmia.ca.internal.Subject;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Credentials;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.EncryptionKey;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The first manager of a cluster that is restored from a backup. Its identity is signed by the cluster's own root, and
 * is on disk only after {@link #write()}.
 */
public final class RestoredNode {

    private final CertificateFiles files;
    private final CertificateSet state;

    private RestoredNode(CertificateFiles files, CertificateSet state) {
        this.files = files;
        this.state = state;
    }

    /**
     * Creates a node whose certificate is signed with the root key from the cluster object. When the directory already
     * has certificates of a manager of this cluster, those are used instead. The key file is encrypted with the
     * cluster's unlock key, if there is one.
     *
     * @param certificates the directory; need not exist
     * @param unlockKey for an existing, encrypted key file
     * @param newNodeId used when there are no certificates
     * @throws CaException when the existing files belong to another cluster, or the cluster object has no root key;
     *     nothing is changed
     */
    public static RestoredNode of(
            Path certificates, Cluster cluster, Optional<byte[]> unlockKey, String newNodeId, Instant now) {
        CertificateFiles files = new CertificateFiles(certificates);
        KeyOptions options = new KeyOptions(unlockKey, false, false, Duration.ZERO);
        Optional<Identity> held = new CertificateLoader(files, options, now).load().map(CertificateSet::identity);
        held.ifPresent(identity -> check(certificates, identity, cluster, now));
        Identity identity = held.orElseGet(() -> issue(certificates, cluster, newNodeId, now));
        return new RestoredNode(files, new CertificateSet(identity, new NodeKey(identity.key(), kek(cluster))));
    }

    private static void check(Path directory, Identity held, Cluster cluster, Instant now) {
        Subject subject = held.subject();
        if (!subject.organization().equals(cluster.getId()) || !subject.unit().equals(Credentials.MANAGER_NAME)) {
            throw new CaException(
                    directory + " holds the certificate of a " + subject.unit() + " of cluster "
                            + subject.organization() + ", the backup is of cluster " + cluster.getId()
                            + " and needs a manager's certificate of it; move the certificates away, and a new one is made");
        }
        if (cluster.containsBlacklistedCertificates(subject.commonName())) {
            throw new CaException(
                    directory + " holds the certificate of node " + subject.commonName() + ", which was removed from"
                            + " cluster " + cluster.getId() + "; move the certificates away, and a new one is made");
        }
        try {
            Chain.check(held.chain(), root(cluster).certificates(), now);
        } catch (CaException e) {
            throw new CaException(
                    "the certificate in " + directory + " is not of the backup's root: " + e.getMessage()
                            + "; move the certificates away, and a new one is made",
                    e);
        }
    }

    private static RootCa root(Cluster cluster) {
        return RootCa.trusting(cluster.getRootCa().getCaCert().toByteArray());
    }

    private static Identity issue(Path directory, Cluster cluster, String nodeId, Instant now) {
        byte[] key = cluster.getRootCa().getCaKey().toByteArray();
        if (key.length == 0) {
            throw new CaException(
                    "the backup holds no root key, cluster " + cluster.getId() + " has an external authority; put the"
                            + " certificates of one of its managers into " + directory + " first");
        }
        RootCa root = RootCa.signing(cluster.getRootCa().getCaCert().toByteArray(), key);
        KeyPair pair = PrivateKeys.generate();
        Duration expiry = Duration.ofMillis(
                Durations.toMillis(cluster.getSpec().getCaConfig().getNodeCertExpiry()));
        byte[] chain = root.sign(
                pair.getPublic(), nodeId, Credentials.MANAGER_NAME, cluster.getId(), expiry, now);
        return new Identity(
                root.certificatePem(), root.certificates(), Certificates.parse(chain), pair.getPrivate());
    }

    private static Kek kek(Cluster cluster) {
        List<EncryptionKey> keys = cluster.getUnlockKeysList().stream()
                .filter(key -> key.getSubsystem().equals(Credentials.MANAGER_NAME))
                .toList();
        Optional<byte[]> key = keys.isEmpty()
                ? Optional.empty()
                : Optional.of(keys.getFirst().getKey().toByteArray());
        return new Kek(key, cluster.getMeta().getVersion().getIndex());
    }

    public String nodeId() {
        return state.identity().subject().commonName();
    }

    /**
     * Whether the key file is encrypted, so that the node starts only with the unlock key from the time of the backup.
     */
    public boolean locked() {
        return state.key().kek().key().isPresent();
    }

    /** Writes the files. */
    public void write() {
        Identity identity = state.identity();
        files.write(identity.rootPem(), Certificates.pem(identity.chain()), state.key().encode());
    }
}
