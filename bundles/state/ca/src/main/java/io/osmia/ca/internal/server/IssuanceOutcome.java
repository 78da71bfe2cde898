package io.osmia.ca.internal.server;

import com.google.protobuf.ByteString;

/** The result of a request for a certificate. */
sealed interface IssuanceOutcome {

    /** @param chain PEM, leaf first */
    record Issued(ByteString chain) implements IssuanceOutcome {}

    /** Nobody can sign at present; a retry may succeed. */
    record Later(String why) implements IssuanceOutcome {}

    /** Retrying is useless. */
    record Refused(String why) implements IssuanceOutcome {}
}
