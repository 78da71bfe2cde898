package io.osmia.api;

import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;

/** Explains a failed request that went through the node's {@code HTTPS_PROXY}. Java's exceptions do not name the proxy. */
public final class ProxyAdvice {

    private ProxyAdvice() {}

    /**
     * {@return a text to append to the error, which names {@code NO_PROXY}; empty if the request did not take that proxy}
     *
     * @param url of a request that got no response; the text repeats only its host
     */
    public static String of(String url) {
        ProxySelector selector = ProxySelector.getDefault();
        if (selector == null || System.getProperty("https.proxyHost") != null) { // the property overrides both variables
            return "";
        }
        try {
            URI uri = URI.create(url);
            boolean proxied = "https".equals(uri.getScheme())
                    && selector.select(uri).stream().anyMatch(proxy -> proxy.type() == Proxy.Type.HTTP);
            return proxied ? " (through HTTPS_PROXY; to connect directly, add " + uri.getHost() + " to NO_PROXY)" : "";
        } catch (IllegalArgumentException noUrl) {
            return "";
        }
    }
}
