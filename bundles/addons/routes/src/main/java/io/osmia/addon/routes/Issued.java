package io.osmia.addon.routes;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A certificate with its key.
 *
 * @param pem the key, followed by the chain
 */
record Issued(String pem, List<String> names, Instant begin, Instant end) {

    private static final int DNS_NAME = 2;

    static Issued of(String pem) throws CertificateException {
        X509Certificate leaf = Pem.certificates(pem).getFirst();
        List<String> names = Stream.ofNullable(leaf.getSubjectAlternativeNames()).flatMap(Collection::stream)
                .filter(name -> name.get(0).equals(DNS_NAME))
                .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT)).toList();
        return new Issued(pem, names, leaf.getNotBefore().toInstant(), leaf.getNotAfter().toInstant());
    }

    /** The certificates of the setting. A single one may also have its key behind its chain. */
    static List<Issued> ofUser(String text) throws CertificateException {
        String clean = text.replace("\uFEFF", "");
        List<String> parts = Stream.of(("\n" + clean).split("(?=-----BEGIN (RSA |EC )?PRIVATE KEY)")).skip(1).toList();
        if (parts.isEmpty() && !clean.isBlank()) {
            throw new CertificateException("the text has no unencrypted private key in PEM");
        }
        List<Issued> all = new ArrayList<>();
        for (String part : parts.size() == 1 ? List.of(clean) : parts) {
            all.add(of(part));
        }
        return all;
    }

    static boolean covers(List<String> names, String host) {
        return names.contains(host) || names.contains(wildcard(host));
    }

    static String wildcard(String host) {
        return "*." + host.substring(host.indexOf('.') + 1);
    }

    /** Whether more than a tenth of its life is left. */
    boolean lasts() {
        return end.minus(lifetime().dividedBy(10)).isAfter(Instant.now());
    }

    Duration lifetime() {
        return Duration.between(begin, end);
    }

    Instant renewal() {
        return end.minus(lifetime().dividedBy(3));
    }

    @Override
    public String toString() {
        return "certificate of " + names;
    }
}
