package io.osmia.ca.internal;

import java.io.Serial;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;

/** The certificate is not valid at the current time. The message gives both times, because often a clock is wrong. */
public final class OutOfTimeException extends CertificateException {

    @Serial
    private static final long serialVersionUID = 1L;

    private OutOfTimeException(String message, CertificateException cause) {
        // TLS chooses the alert for the peer by the cause, so the cause of the original exception is kept.
        super(message, cause.getCause());
    }

    /** Adds the times to a failure that is due to the validity period; returns other failures unchanged. */
    static CertificateException of(CertificateException failure, X509Certificate[] chain, Instant now) {
        if (!isOfTime(failure)) {
            return failure;
        }
        return Arrays.stream(chain)
                .flatMap(certificate -> Chain.untimely(certificate, now).stream())
                .findFirst()
                .<CertificateException>map(why -> new OutOfTimeException(why, failure))
                .orElse(failure);
    }

    private static boolean isOfTime(CertificateException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateNotYetValidException || cause instanceof CertificateExpiredException) {
                return true;
            }
        }
        return false;
    }
}
