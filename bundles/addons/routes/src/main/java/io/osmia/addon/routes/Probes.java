package io.osmia.addon.routes;

import io.osmia.wire.HttpRoute;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Requests by which the leader sees a route as the CA and the users do. Each method returns what is wrong.
 *
 * @param proxyPorts the published ports of the proxy by their targets, 80 and 443
 * @param behindProxies whether names lead to trusted proxies, such as a CDN
 * @param ipv6 whether published ports are open on IPv6
 */
record Probes(String thumbprint, Map<Integer, Integer> proxyPorts, boolean behindProxies, boolean ipv6,
        Predicate<String> isNode) {

    static final String CHALLENGE_PATH = "/.well-known/acme-challenge/";
    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int MOST_PATHS = 10;

    /** Only certain failures: behind a router, the leader may not reach the public address that the CA reaches. */
    Optional<String> againstOrder(String host) {
        return !addresses(host).isEmpty() && answersLocally(host) ? Optional.empty() : ofName(host, false);
    }

    /**
     * The CA may ask any address of the name, and prefers IPv6.
     *
     * @param strict whether an IPv6 address counts that may only be out of the leader's reach
     */
    Optional<String> ofName(String host, boolean strict) {
        List<InetAddress> addresses = addresses(host);
        if (addresses.isEmpty()) {
            return Optional.of(host + " does not resolve; point its DNS record at a node");
        }
        List<InetAddress> silent = addresses.stream().filter(address -> !answers(address, HTTP, host)).toList();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        String first = silent.getFirst().getHostAddress();
        if (silent.getFirst() instanceof Inet6Address) {
            boolean certain = silent.equals(addresses) || isNode.test(addresses.getFirst().getHostAddress());
            String remedy = ipv6 ? " allow port 80 in the input chain of that node's firewall"
                    : " run 'osmia cluster update --publish-ipv6'";
            return Optional.of(host + " has the IPv6 address " + first + ", which does not answer the CA's challenge;"
                    + remedy + ", or remove the AAAA record").filter(_ -> strict || certain);
        }
        return Optional.of(isNode.test(first) ? "port 80 of " + first
                + " is closed, or does not answer the CA's challenge; see the firewall and 'osmia stack ps routes'"
                : host + " resolves to " + first
                        + ", which does not lead to a node of this cluster; correct its DNS record");
    }

    private boolean answersLocally(String host) {
        return answers(InetAddress.getLoopbackAddress(), proxyPorts.getOrDefault(HTTP, HTTP), host);
    }

    private static List<InetAddress> addresses(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).sorted(
                    Comparator.<InetAddress, Boolean>comparing(Inet6Address.class::isInstance)
                            .thenComparing(InetAddress::getHostAddress))
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private boolean answers(InetAddress address, int port, String host) {
        try (Socket socket = new Socket()) {
            String response = ask(socket, address, port, "GET " + CHALLENGE_PATH + "check", host);
            // A user's own proxy may redirect all requests, and the CA follows it.
            return response.contains("check." + thumbprint)
                    || ((proxyPorts.isEmpty() || behindProxies) && response.matches("(?s)\\S+ 30[1278] .*"));
        } catch (IOException e) {
            return false;
        }
    }

    /** No spec says on which ports a program listens, or which routers and middlewares Traefik has accepted. */
    Optional<String> ofProxy(HttpRoute route, List<LabelRouter> routers, Issued certificate) {
        String closed = routers.isEmpty() ? "it answers 503, because Traefik lacks or refuses one of its middlewares"
                : "it answers 503 in place of a router in Traefik's labels ("
                        + routers.stream().map(LabelRouter::name).limit(MOST_PATHS).collect(Collectors.joining(", "))
                        + "), which needs traefik.enable=true, tls=true, a port, a valid rule and its middlewares";
        return Stream
                .concat(Stream.of(route.path() + "/"),
                        routers.stream().flatMap(router -> router.rule().paths().stream()))
                .filter(path -> path.startsWith(route.path())).distinct().limit(MOST_PATHS)
                .flatMap(path -> ofPath(route, path, certificate, closed).stream()).findFirst();
    }

    private Optional<String> ofPath(HttpRoute route, String path, Issued certificate, String closed) {
        if (!(proxyPorts.get(HTTPS) instanceof Integer port)) {
            return Optional.empty();
        }
        String host = route.host().replace("*", "check");
        try (SSLSocket socket = (SSLSocket) Pem.trusting(certificate.pem()).getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            String response = ask(socket, InetAddress.getLoopbackAddress(), port, "HEAD " + path, host);
            if (response.contains(TraefikFile.CLOSED_HEADER)) {
                return Optional.of(closed + "; see 'osmia service logs routes_proxy'");
            }
            // Traefik's own error has the text of the status as its body, and no type.
            if (response.matches("(?s)\\S+ 500 .*Content-Length: 21\r.*") && !response.contains("Content-Type")) {
                return Optional.of("port " + route.port() + " speaks another protocol; gRPC needs --route-scheme h2c");
            }
            return response.matches("(?s)\\S+ 502 .*")
                    ? Optional.of("no task answers HTTP on port " + route.port()
                            + "; check that the tasks run and listen there; gRPC needs --route-scheme h2c")
                    : Optional.empty();
        } catch (SocketTimeoutException slowService) {
            return Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of("the proxy does not serve the route on port " + port + "; see 'osmia stack ps routes'");
        }
    }

    /** The JDK's HTTP client cannot send a host name to another address. */
    private static String ask(Socket socket, InetAddress address, int port, String request, String host)
            throws IOException {
        socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream()
                .write((request + " HTTP/1.0\r\nHost: " + host + "\r\nUser-Agent: osmia-route-check\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readNBytes(2048), StandardCharsets.ISO_8859_1);
    }
}
