package io.osmia.http.server;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.ServerCertificates;
import io.osmia.transport.TlsRules;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * TLS with a server certificate for the names of this machine. The certificate is issued for the first connection, and
 * again when it is older than ten minutes or the root has changed. Not thread-safe.
 */
public final class MachineTls {

    /** A new address of the machine gets into the certificate after this time at the latest. */
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    private static final Path KERNEL_NAME = Path.of("/proc/sys/kernel/hostname");

    private final Credentials credentials;
    private final ServerCertificates certificates;
    private final List<String> given;
    private final Clock clock;
    private final ClientAuth clients;
    private volatile Set<String> certified = Set.of();
    private @Nullable SslContext context;
    private Instant issued = Instant.EPOCH;
    private byte[] root = {};

    /** @param given names besides those of the machine */
    public MachineTls(Credentials credentials, ServerCertificates certificates, List<String> given, Clock clock,
            ClientAuth clients) {
        this.clients = clients;
        this.credentials = credentials;
        this.certificates = certificates;
        this.given = List.copyOf(given);
        this.clock = clock;
    }

    SslContext context() throws IOException {
        Instant now = clock.now();
        byte[] current = credentials.rootPem();
        if (context == null || Duration.between(issued, now).abs().compareTo(RENEWAL) > 0
                || !Arrays.equals(root, current)) {
            certified = names();
            context = certificates.issue(certified)
                    .map(own -> SslContextBuilder.forServer(own.getPrivateKey(),
                            (X509Certificate) own.getCertificate()))
                    .orElseGet(() -> SslContextBuilder.forServer(credentials.keyManager()))
                    .sslProvider(SslProvider.JDK)
                    .trustManager(credentials.renewalTrustManager())
                    .clientAuth(clients)
                    .protocols(TlsRules.PROTOCOLS)
                    .ciphers(TlsRules.SUITES, SupportedCipherSuiteFilter.INSTANCE)
                    .build();
            issued = now;
            root = current;
        }
        return context;
    }

    /** The names in the latest certificate. Any thread may call this. */
    public Set<String> certifiedNames() {
        return certified;
    }

    private Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>(given);
        names.add("localhost");
        if (Files.isReadable(KERNEL_NAME)) {
            names.add(Files.readString(KERNEL_NAME).strip());
        }
        NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLinkLocalAddress())
                .forEach(address -> names.add(address.getHostAddress().replaceFirst("%.*", "")));
        return names;
    }
}
