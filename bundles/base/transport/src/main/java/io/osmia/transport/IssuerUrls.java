package io.osmia.transport;

import java.net.URI;
import java.util.Set;

/** The addresses of an issuer of OpenID Connect. The methods throw {@link IllegalArgumentException} for an unsafe one. */
public final class IssuerUrls {

    private IssuerUrls() {}

    /** The document that names the issuer's other addresses. */
    public static URI discovery(String issuer) {
        return safe(safe(issuer).toString().replaceFirst("/$", "") + "/.well-known/openid-configuration");
    }

    /** Keys and tokens leave a machine only over TLS. */
    public static URI safe(String url) {
        URI uri = URI.create(url);
        String host = uri.getHost();
        if (host == null || !("https".equals(uri.getScheme())
                || ("http".equals(uri.getScheme()) && Set.of("localhost", "127.0.0.1", "[::1]").contains(host)))) {
            throw new IllegalArgumentException("'" + url + "' is not a URL that begins with https://");
        }
        return uri;
    }
}
