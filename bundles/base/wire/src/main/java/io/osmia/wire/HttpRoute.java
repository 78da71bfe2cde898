package io.osmia.wire;

import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of the label {@value #LABEL}: requests for a host, and optionally below a path, go to a port of the service's tasks.
 *
 * @param host in lower case and ASCII; may begin with {@code *.}
 * @param path empty, or with a slash at its beginning and none at its end
 */
public record HttpRoute(String host, String path, int port) {

    public static final String LABEL = "osmia.route";
    /** Routes to the new tasks of an update. */
    public static final String PREVIEW_LABEL = "osmia.route.preview";
    /** Lets the tasks of a service connect to all routed ports. */
    public static final String PROXY_LABEL = "osmia.route.proxy";
    /** The protocol between the proxy and the tasks. */
    public static final String SCHEME_LABEL = "osmia.route.scheme";

    /** The end of the name of the router for plain HTTP from trusted proxies. */
    public static final String FORWARDED_ROUTER = "-forwarded";

    private static final Pattern FORM = Pattern.compile("([^/:]+)(/[\\w.~/-]{0,200})?:([1-9]\\d{0,4})");
    private static final Pattern HOST =
            Pattern.compile("(?=.{1,253}$)(\\*\\.)?((?!-)[a-z0-9-]{1,63}(?<!-)\\.)+[a-z][a-z0-9-]{0,62}(?<!-)");
    private static final int HIGHEST_PORT = 65_535;
    private static final int MOST = 100;

    /** @throws IllegalArgumentException with a message for the user */
    public static List<HttpRoute> parse(String label) {
        String[] entries = label.isBlank() ? new String[0] : label.split(",", MOST + 1);
        if (entries.length > MOST) {
            throw new IllegalArgumentException("a service can have " + MOST + " routes");
        }
        return Stream.of(entries).map(entry -> entry(entry.strip())).toList();
    }

    private static HttpRoute entry(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || Integer.parseInt(form.group(3)) > HIGHEST_PORT) {
            throw new IllegalArgumentException(
                    "write '" + text + "' as HOST[/PATH]:PORT with the port of the tasks, such as shop.example.org:80");
        }
        return new HttpRoute(host(form.group(1)), form.group(2) == null ? "" : form.group(2).replaceFirst("/+$", ""),
                Integer.parseInt(form.group(3)));
    }

    /**
     * A host name as certificates have it.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static String host(String text) {
        String host;
        try {
            host = IDN.toASCII(text).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        } catch (IllegalArgumentException e) {
            host = "";
        }
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a host name, such as shop.example.org or shop.localhost");
        }
        return host;
    }

    /** Host and path, which only one service can have. */
    public String address() {
        return host + path;
    }

    /** The name of its router in the proxy. The names of related routers begin with it. */
    public String routerName() {
        return address().replaceAll("\\W", "-") + "-"
                + UUID.nameUUIDFromBytes(address().getBytes(StandardCharsets.UTF_8));
    }
}
