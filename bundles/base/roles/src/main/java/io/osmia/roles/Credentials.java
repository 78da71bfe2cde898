package io.osmia.roles;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * This node's certificate, key and trusted root. The key manager and the trust managers stay the same objects: a
 * renewed certificate takes effect in new handshakes, without a restart of listeners or channels.
 */
public interface Credentials {

    /** Server name that clients verify in normal operation (rule 7.8.2). */
    String MANAGER_NAME = "swarm-manager";

    /** Role of a node that is not a manager (rule 7.1.1). */
    String WORKER_NAME = "swarm-worker";

    /** Role of people and programs that may change the cluster. */
    String OPERATOR_NAME = "osmia-operator";

    /** Role of people and programs that may only look. */
    String VIEWER_NAME = "osmia-viewer";

    /** Server name for the first contact with a cluster (rule 7.8.2). */
    String CA_NAME = "swarm-ca";

    String nodeId();

    String clusterId();

    /** {@code swarm-manager} or {@code swarm-worker} (rule 7.1.1). */
    String role();

    X509ExtendedKeyManager keyManager();

    X509ExtendedTrustManager trustManager();

    /**
     * Like {@link #trustManager}, but also accepts clients whose certificate has expired within the grace period. They
     * may only renew it; the caller has to enforce that.
     */
    X509ExtendedTrustManager renewalTrustManager();

    /** The listener is called after certificate, key or trusted root have changed, on the thread that changed them. */
    Registration onChange(Runnable listener);

    /** PEM bundle of the trusted root. */
    byte[] rootPem();

    /** DER of the subject of the certificate's issuer (NodeTLSInfo.cert_issuer_subject). */
    byte[] issuerSubject();

    /** DER SubjectPublicKeyInfo of the issuer (NodeTLSInfo.cert_issuer_public_key). */
    byte[] issuerPublicKey();
}
