package io.osmia.control.internal.registry;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Trusts Java's CA certificates, and those that Docker and Podman have for a registry in {@code FOLDER/REGISTRY/*.crt}. */
final class RegistryTrust {

    private RegistryTrust() {}

    static SSLContext of(List<Path> folders, String registry) throws RegistryException {
        List<Path> own = folders.stream().map(folder -> folder.resolve(registry)).filter(Files::isDirectory).toList();
        try {
            return own.isEmpty() ? SSLContext.getDefault() : with(certificates(own));
        } catch (IOException | GeneralSecurityException e) {
            throw new RegistryException("the certificates in " + own + " cannot be read: " + e.getMessage());
        }
    }

    private static List<Certificate> certificates(List<Path> folders) throws IOException, GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        for (Path folder : folders) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.crt")) {
                for (Path file : files) {
                    try (InputStream in = Files.newInputStream(file)) {
                        certificates.addAll(CertificateFactory.getInstance("X.509").generateCertificates(in));
                    }
                }
            }
        }
        return certificates;
    }

    private static SSLContext with(List<Certificate> more) throws IOException, GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        List<Certificate> all = new ArrayList<>(more);
        all.addAll(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : all) {
            store.setCertificateEntry(Integer.toString(store.size()), certificate);
        }
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls;
    }
}
