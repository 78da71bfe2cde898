package io.osmia.ca.internal.server;

import com.google.protobuf.ByteString;
import io.osmia.ca.root.RootCa;
import java.util.List;

/** The operations of external CAs that a root rotation needs (rules 7.10.3, 7.10.4). */
public interface ExternalCas {

    /** Whether the server at this URL presents a certificate of that root. */
    boolean reachable(String url, ByteString root);

    /**
     * Lets external CAs cross-sign a root; the first success counts.
     *
     * @param urls CAs that sign for the current root
     * @param current PEM of the current root; the servers' certificates must verify under it
     * @param next the root to certify, with its key
     * @return PEM
     * @throws io.osmia.ca.CaException when no CA signs it
     */
    ByteString crossSign(List<String> urls, ByteString current, RootCa next);
}
