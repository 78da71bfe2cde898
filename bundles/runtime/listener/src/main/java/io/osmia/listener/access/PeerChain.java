package io.osmia.listener.access;

import io.osmia.roles.Credentials;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;

/** The certificates that a client presented. Its connection can outlast a rotation of the root that signed them. */
final class PeerChain {

    private final X509Certificate[] chain;
    private final Credentials credentials;

    // guarded by this
    private byte[] roots = {};
    private boolean trusted;

    PeerChain(X509Certificate[] chain, Credentials credentials) {
        this.chain = chain.clone();
        this.credentials = credentials;
    }

    /** Verifies the chain only when this manager's roots have changed. */
    synchronized boolean isTrusted() {
        byte[] current = credentials.rootPem();
        if (!Arrays.equals(current, roots)) {
            roots = current;
            trusted = verifies();
        }
        return trusted;
    }

    private boolean verifies() {
        try {
            credentials.renewalTrustManager().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }
}
