package io.osmia.roles;

/**
 * The root certificate for founding a cluster; a service on every manager. The leader writes it into the cluster object
 * when there is none yet (rule 0.5). From then on only the cluster object counts (rule 7.2.4).
 */
public interface RootKeyMaterial {

    /** PEM bundle of the root certificate. */
    byte[] certPem();

    /**
     * PEM of the root's private key; empty on a node that did not create the root and therefore cannot found a cluster.
     */
    byte[] keyPem();

    /** Join token of workers (rule 7.4.1); empty without a key. */
    String workerToken();

    /** Join token of managers (rule 7.4.1); empty without a key. */
    String managerToken();

    /** Digest of the root, {@code sha256:<hex>} over the bytes of {@link #certPem} (rule 7.2.3). */
    String hash();

    /** Key for encrypting the managers' key files (rule 7.12.3), 32 bytes; empty without autolock. */
    byte[] unlockKey();

    /** PEM chain of this node's own certificate, leaf first. */
    byte[] nodeCertificatePem();
}
