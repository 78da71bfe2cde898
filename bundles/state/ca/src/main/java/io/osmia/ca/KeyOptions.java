package io.osmia.ca;

import java.time.Duration;
import java.util.Optional;

/**
 * How a node loads its certificate and key.
 *
 * @param unlockKey the key that the key file is encrypted with (rule 7.12.3)
 * @param autolock whether a new cluster gets an unlock key (rule 7.5.7)
 * @param allowExpired whether an expired certificate is accepted like a valid one (force-new-cluster)
 * @param expiredGrace how long after its expiry a certificate may still be renewed; zero for never
 */
public record KeyOptions(
        Optional<byte[]> unlockKey, boolean autolock, boolean allowExpired, Duration expiredGrace) {

    /** No unlock key, no autolock, and the certificate must be valid. */
    public static final KeyOptions PLAIN = new KeyOptions(Optional.empty(), false, false, Duration.ZERO);

    /**
     * For a node that has just joined: like {@link #PLAIN}, but clients may renew certificates up to a week after their
     * expiry.
     */
    public static final KeyOptions JOINED = new KeyOptions(Optional.empty(), false, false, Duration.ofDays(7));
}
