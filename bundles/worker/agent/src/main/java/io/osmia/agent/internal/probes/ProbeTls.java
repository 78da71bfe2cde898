package io.osmia.agent.internal.probes;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * TLS for probes. Any certificate is accepted: the socket is inside the task's own network namespace, and the request has no
 * secret.
 */
final class ProbeTls implements X509TrustManager {

    private static final SSLSocketFactory SOCKETS = sockets();

    private ProbeTls() {}

    private static SSLSocketFactory sockets() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new ProbeTls()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** @param name the server name to ask for; empty for none */
    static Socket over(Socket connected, String name) throws IOException {
        SSLSocket tls = (SSLSocket) SOCKETS.createSocket(connected, connected.getInetAddress().getHostAddress(),
                connected.getPort(), true);
        if (!name.isEmpty()) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(name)));
            tls.setSSLParameters(parameters);
        }
        return tls;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        // The task is known by its socket.
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("a probe has no clients");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
