package io.osmia.dashboard;

import io.osmia.http.HttpException;
import io.osmia.http.server.Exchange;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Set;

/** One request at the dashboard's port. */
record BrowserRequest(Exchange exchange, boolean secure) {

    /**
     * Refuses the requests of other sites: those that name their origin, and those whose host name resolves to this machine.
     * The port may be any, because it may be forwarded.
     *
     * @param names the host names and addresses of this port
     */
    void requireOwnSite(Set<String> names) throws HttpException {
        String authority = exchange.header("Host").orElse("").toLowerCase(Locale.ROOT);
        String host = authority.replaceFirst(":\\d+$", "");
        if (names.stream().noneMatch(name -> matches(name.toLowerCase(Locale.ROOT), host))) {
            throw new HttpException(403,
                    "this is not a host name of the dashboard; use the address that 'osmia dashboard'"
                            + " prints, or start the manager with --listen-dashboard and --dashboard-names");
        }
        String own = (secure ? "https://" : "http://") + authority;
        if (!exchange.header("Origin").orElse(own).equalsIgnoreCase(own)) {
            throw new HttpException(403, "the dashboard answers no requests of other sites");
        }
    }

    private static boolean matches(String name, String host) {
        if (name.contains(":") && host.startsWith("[")) {
            try {
                return InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host));
            } catch (IllegalArgumentException noAddress) {
                return false;
            }
        }
        return name.equals(host) || name.equals(host.replaceFirst("^[^.]+\\.", "*."));
    }

}
