package io.osmia.transport;

import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.security.Provider;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The native libraries of the bundle {@code io.osmia.lib.crypto}: BoringSSL for TLS, and Corretto's provider for signatures. A JVM
 * loads them at most once, and only on request. The provider is not registered, so other code in the JVM is not affected.
 */
public final class NativeCrypto {

    /** System property: {@code auto}, {@code always} or {@code never}. */
    public static final String SETTING = "osmia.tls.native";

    /** ECDSA and RSA (PKCS #1 v1.5), each with SHA-256, SHA-384 and SHA-512. */
    private static final Set<String> ALGORITHMS = Set.of(
            "1.2.840.10045.4.3.2", "1.2.840.10045.4.3.3", "1.2.840.10045.4.3.4",
            "1.2.840.113549.1.1.11", "1.2.840.113549.1.1.12", "1.2.840.113549.1.1.13");

    private static volatile @Nullable Provider signatures;
    private static @Nullable String failure; // guarded by the class

    private NativeCrypto() {}

    /**
     * Loads both libraries, which takes up to a second. Later calls repeat the result of the first.
     *
     * @return why they cannot be used; empty on success
     */
    public static synchronized Optional<String> load() {
        if (signatures == null && failure == null) {
            try {
                ClassLoader bundle = Class
                        .forName("io.netty.internal.tcnative.Library", false, OpenSsl.class.getClassLoader())
                        .getClassLoader();
                // First, because netty logs its failures, and the usual causes affect both libraries.
                Provider provider = new CorrettoLoader(bundle).provider();
                OpenSsl.ensureAvailability();
                signatures = provider;
            } catch (ClassNotFoundException e) {
                failure = "osmia-lib-crypto is absent, or has no libraries for " + System.getProperty("os.arch");
            } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
                failure = e.toString();
            }
        }
        return Optional.ofNullable(failure);
    }

    /** The provider for signatures; empty until {@link #load} has succeeded, and while the setting is {@code never}. */
    public static Optional<Provider> signatures() {
        return Optional.ofNullable(signatures).filter(loaded -> !"never".equals(System.getProperty(SETTING)));
    }

    /**
     * The provider for signatures of this algorithm; empty for rare algorithms, so that the JDK alone decides about them.
     *
     * @param algorithm object identifier
     */
    public static Optional<Provider> signatures(String algorithm) {
        return signatures().filter(loaded -> ALGORITHMS.contains(algorithm));
    }
}
