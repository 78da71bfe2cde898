package io.osmia.roles;

import java.security.KeyStore;
import java.util.Collection;
import java.util.Optional;

/** Certificates for the HTTPS ports of a manager. Their clients verify the name of the machine, which a node certificate lacks. */
public interface ServerCertificates {

    /**
     * A new key with a certificate of the cluster's root, valid for a week. It has no role, and only serves as a server's.
     *
     * @param names host names and IP addresses; invalid ones are left out
     * @return empty if the cluster has no key to sign with, because its certificate authority is external
     */
    Optional<KeyStore.PrivateKeyEntry> issue(Collection<String> names);
}
