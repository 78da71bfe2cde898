package io.osmia.wire;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The role of a person or a program. {@link MethodRoles} has the methods that each role may call. */
public enum ClientRole {
    /** Reads the cluster's state, except secrets that give further access. */
    VIEWER,
    /** Also changes the cluster. This includes installing plugins, which run with the rights of the node. */
    OPERATOR;

    /** Whether this role includes the rights of the other role. */
    public boolean may(ClientRole needed) {
        return compareTo(needed) >= 0;
    }

    /** The name in files, flags and service properties: {@code viewer} or {@code operator}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The organizational unit in a client certificate: {@code osmia-viewer} or {@code osmia-operator}. */
    public String inCertificate() {
        return this == VIEWER ? "osmia-viewer" : "osmia-operator";
    }

    /** The role with this {@link #word()}. */
    public static Optional<ClientRole> of(String word) {
        return Arrays.stream(values()).filter(role -> role.word().equals(word)).findFirst();
    }

    /** Empty for the roles of nodes. */
    public static Optional<ClientRole> ofCertificate(String unit) {
        return Arrays.stream(values()).filter(role -> role.inCertificate().equals(unit)).findFirst();
    }
}
