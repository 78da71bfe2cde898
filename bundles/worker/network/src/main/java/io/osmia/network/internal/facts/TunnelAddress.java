package io.osmia.network.internal.facts;

import io.osmia.model.Sha256;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The address of a node in the encrypted tunnel, which follows from its id. */
public final class TunnelAddress {

    private static final String PREFIX = "fd6f:736d:6961:1";
    private static final int GROUPS = 4;

    private TunnelAddress() {}

    /** An IP address as WireGuard takes it before a port, in one spelling; empty if the text is none. */
    public static Optional<String> outer(String machine) {
        try {
            String host = InetAddress.ofLiteral(machine).getHostAddress();
            return Optional.of(host.contains(":") ? "[" + host + "]" : host).filter(_ -> !host.contains("%"));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The address of a node, in the form in which the kernel prints it: no group is zero. */
    public static String of(String nodeId) {
        StringBuilder address = new StringBuilder(PREFIX);
        byte[] hash = Sha256.of(nodeId.getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < GROUPS; i++) {
            int group = ((hash[2 * i] & 0xFF) << 8) | (hash[2 * i + 1] & 0xFF);
            address.append(':').append(Integer.toHexString(Math.max(1, group)));
        }
        return address.toString();
    }
}
