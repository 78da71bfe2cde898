package io.osmia.ca.internal;

import com.google.common.collect.Comparators;
import io.osmia.ca.CaException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Checks a certificate chain against root certificates (rule 7.3.5). */
public final class Chain {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'UTC'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private Chain() {}

    /**
     * Checks that every certificate is valid now and signed by the next one, and that the chain ends in a root that has
     * not expired. The start of a root's validity is ignored: a root that was created while a clock was ahead is still
     * good.
     *
     * @param chain leaf first
     * @throws CaException with the first problem
     */
    public static void check(List<X509Certificate> chain, List<X509Certificate> roots, Instant now) {
        checkLinks(chain);
        for (int i = 0; i < chain.size(); i++) {
            checkTime(chain.get(i), i + 1, now);
        }
        checkEnd(anchor(chain, roots), chain.size() + 1, now);
    }

    /** Like {@link #check}, but it is enough if all certificates were valid at some common time. */
    public static void checkAllowingExpired(List<X509Certificate> chain, List<X509Certificate> roots) {
        checkLinks(chain);
        X509Certificate root = anchor(chain, roots);
        Instant from = root.getNotBefore().toInstant();
        Instant until = root.getNotAfter().toInstant();
        for (X509Certificate certificate : chain) {
            from = Comparators.max(from, certificate.getNotBefore().toInstant());
            until = Comparators.min(until, certificate.getNotAfter().toInstant());
        }
        if (from.isAfter(until)) {
            throw new CaException(
                    "there is no time span for which all of the certificates, including a root, are valid");
        }
    }

    private static void checkLinks(List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            throw new CaException("no certificates to validate");
        }
        for (int i = 0; i + 1 < chain.size(); i++) {
            if (!Certificates.isSignedBy(chain.get(i), chain.get(i + 1))) {
                throw new CaException("certificates do not form a chain: (" + (i + 1) + " - " + commonName(chain.get(i))
                        + ") is not signed by (" + (i + 2) + " - " + commonName(chain.get(i + 1)) + ")");
            }
            if (chain.get(i + 1).getBasicConstraints() < 0) {
                throw new CaException("certificates do not form a chain: (" + (i + 2) + " - "
                        + commonName(chain.get(i + 1)) + ") may not sign others");
            }
        }
    }

    /** Why another node's certificate is not valid now, by the clock of this machine; empty if it is valid. */
    static Optional<String> untimely(X509Certificate certificate, Instant now) {
        String advice = now.isAfter(certificate.getNotAfter().toInstant())
                ? ": it has expired, and is only renewed within the managers' --expired-grace"
                : ": check the clocks of both machines";
        return outOfTime(certificate, now).map(why -> why + advice);
    }

    /** Why a certificate is not valid now, with its time and the current one; empty if it is valid. */
    static Optional<String> outOfTime(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        String what = "the certificate of " + commonName(certificate) + " is not valid ";
        String here = ", and it is currently " + TIME.format(now) + " here";
        if (now.isBefore(from)) {
            return Optional.of(what + "before " + TIME.format(from) + here);
        }
        return now.isAfter(until) ? Optional.of(what + "after " + TIME.format(until) + here) : Optional.empty();
    }

    private static void checkTime(X509Certificate certificate, int number, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        if (now.isBefore(from)) {
            throw new CaException(
                    which(certificate, number) + "before " + TIME.format(from) + ", and it is currently "
                            + TIME.format(now));
        }
        checkEnd(certificate, number, now);
    }

    private static void checkEnd(X509Certificate certificate, int number, Instant now) {
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isAfter(until)) {
            throw new CaException(
                    which(certificate, number) + "after " + TIME.format(until) + ", and it is currently "
                            + TIME.format(now));
        }
    }

    private static String which(X509Certificate certificate, int number) {
        return "certificate (" + number + " - " + commonName(certificate) + ") not valid ";
    }

    /** The root that signed any certificate of the chain. After cross-signing this need not be the last certificate. */
    private static X509Certificate anchor(List<X509Certificate> chain, List<X509Certificate> roots) {
        for (X509Certificate certificate : chain) {
            for (X509Certificate root : roots) {
                if (Certificates.isSignedBy(certificate, root)) {
                    return root;
                }
            }
        }
        throw new UnknownAuthorityException(
                "certificate (1 - " + commonName(chain.getFirst()) + ") signed by unknown authority");
    }

    private static String commonName(X509Certificate certificate) {
        return Subject.of(certificate).commonName();
    }
}
