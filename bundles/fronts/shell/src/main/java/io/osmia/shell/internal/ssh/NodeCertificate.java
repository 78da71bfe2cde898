package io.osmia.shell.internal.ssh;

import io.osmia.roles.ApiUser;
import io.osmia.roles.Credentials;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/** The subject of a node's certificate. */
public record NodeCertificate(String nodeId, String clusterId, boolean manager) {

    public static NodeCertificate of(byte[] pem) throws CertificateException {
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem));
        Map<String, String> subject = new ApiUser.Certified(List.of(certificate), "", "").subject();
        return new NodeCertificate(subject.getOrDefault("CN", ""), subject.getOrDefault("O", ""),
                Credentials.MANAGER_NAME.equals(subject.get("OU")));
    }
}
