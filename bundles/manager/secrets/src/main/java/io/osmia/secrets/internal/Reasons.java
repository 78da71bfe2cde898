package io.osmia.secrets.internal;

import com.google.protobuf.ByteString;

/** Prepares the texts of providers for logs, problems and the status of tasks. */
final class Reasons {

    private static final int LONGEST = 500;
    /** A shorter value occurs in texts by chance, and masking it would reveal it. */
    private static final int SHORTEST_MASKED = 6;

    private Reasons() {}

    /** One line of bounded length. */
    static String shown(String reason) {
        return (reason.length() > LONGEST ? reason.substring(0, LONGEST) + "..." : reason).replaceAll("\\p{Cc}", " ");
    }

    /** The same, without the secret's last value. */
    static String shown(String reason, ByteString value) {
        String text = value.toStringUtf8().strip();
        return shown(text.length() < SHORTEST_MASKED ? reason : reason.replace(text, "***"));
    }
}
