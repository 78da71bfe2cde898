package io.osmia.text;

import org.jspecify.annotations.Nullable;

/**
 * An address in the form HOST:PORT, where an IPv6 host is in brackets. Host names are not resolved.
 *
 * @param host name or IP address without brackets; empty for all interfaces
 * @param port 0 to 65535; 0 for any free one
 */
public record HostPort(String host, int port) {

    public static final int GREATEST_PORT = 65_535;

    /** @throws IllegalArgumentException {@code 'x' is not HOST:PORT} */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon >= 0) {
            try {
                int port = Integer.parseInt(text.substring(colon + 1));
                if (port >= 0 && port <= GREATEST_PORT) {
                    return new HostPort(withoutBrackets(text.substring(0, colon)), port);
                }
            } catch (NumberFormatException e) {
                throw malformed(text, e);
            }
        }
        throw malformed(text, null);
    }

    private static IllegalArgumentException malformed(String text, @Nullable Throwable cause) {
        return new IllegalArgumentException("'" + text + "' is not HOST:PORT", cause);
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Advice for the user, given the operating system's message for a failed bind. */
    public static String remedy(String refusal) {
        if (refusal.startsWith("Cannot assign")) {
            return "this machine has no such address, give another";
        }
        return refusal.startsWith("Permission denied")
                ? "only root may use this port, give another address"
                : "stop the program that listens there, or give another address";
    }

    /** Whether the host stands for all interfaces. A machine that connects to such an address reaches itself. */
    public boolean isWildcard() {
        return host.equals("0.0.0.0") || host.chars().allMatch(c -> c == '0' || c == ':');
    }

    public HostPort withHost(String other) {
        return new HostPort(other, port);
    }

    public HostPort withPort(int other) {
        return new HostPort(host, other);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
