package io.osmia.transport;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables {@code HTTPS_PROXY} and {@code NO_PROXY}, which Java ignores. Java's own properties take precedence. */
public final class HttpsProxy extends ProxySelector {

    private final ProxySelector former = ProxySelector.getDefault();
    private final Proxy proxy;
    private final List<String> exceptions;

    private HttpsProxy(Proxy proxy, String exceptions) {
        this.proxy = proxy;
        this.exceptions =
                List.of(("localhost,127.0.0.0/8,::1," + exceptions.toLowerCase(Locale.ROOT)).split("[,\\s]+"));
    }

    /** The default selector if the environment names no proxy that Java can use. */
    public static ProxySelector of(Map<String, String> environment) {
        String address = variable(environment, "HTTPS_PROXY");
        if (address.isEmpty() || System.getProperty("https.proxyHost") != null) {
            return ProxySelector.getDefault();
        }
        Matcher parts = Pattern.compile("(?:http://)?([\\w.-]+|\\[[\\w:]+])(?::(\\d{1,5}))?/?").matcher(address);
        int port = !parts.matches() ? 0 : parts.group(2) == null ? 80 : Integer.parseInt(parts.group(2));
        if (port < 1 || port > 65_535) {
            System.getLogger(HttpsProxy.class.getName()).log(System.Logger.Level.WARNING,
                    "HTTPS_PROXY is not used: write it as http://HOST:PORT, without a password");
            return ProxySelector.getDefault();
        }
        return new HttpsProxy(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(parts.group(1), port)),
                variable(environment, "NO_PROXY"));
    }

    private static String variable(Map<String, String> environment, String name) {
        return environment.getOrDefault(name, environment.getOrDefault(name.toLowerCase(Locale.ROOT), "")).strip();
    }

    @Override
    public List<Proxy> select(URI uri) {
        String host = String.valueOf(uri.getHost()).toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        return "https".equals(uri.getScheme())
                && exceptions.stream().noneMatch(entry -> covers(entry, host, uri.getPort()))
                        ? List.of(proxy)
                        : former.select(uri);
    }

    private static boolean covers(String entry, String host, int port) {
        if (entry.contains("/")) {
            return isInSubnet(host, entry.split("/", 2));
        }
        String domain = "." + entry.replaceFirst("^\\*?\\.", "");
        return entry.equals("*") || ("." + host).endsWith(domain)
                || ("." + host + ":" + (port < 0 ? 443 : port)).endsWith(domain);
    }

    private static boolean isInSubnet(String host, String[] subnet) {
        try {
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            byte[] base = InetAddress.ofLiteral(subnet[0]).getAddress();
            return address.length == base.length && new BigInteger(1, address).xor(new BigInteger(1, base))
                    .bitLength() <= base.length * Byte.SIZE - Integer.parseInt(subnet[1]);
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // There is no other proxy to prefer.
    }
}
