package io.osmia.network.internal.facts;

import io.osmia.model.Sha256;
import java.nio.charset.StandardCharsets;

/** The address of a node in the encrypted tunnel, which follows from its id. */
public final class TunnelAddress {

    private static final String PREFIX = "fd6f:736d:6961:1";
    private static final int GROUPS = 4;

    private TunnelAddress() {}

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
