package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.util.function.Predicate;

/**
 * The flows that the kernel tracks. Address translation is decided by the first packet of a flow, and a flow of UDP has no end:
 * after a change of the rules, a client that keeps its socket stays with the former target until its flow is removed.
 */
@FunctionalInterface
public interface Flows {

    /**
     * @param protocol {@code tcp}, {@code udp}, {@code sctp}, or empty for another one
     * @param destination the address to which the client sends
     * @param target the address that gets the packets, after translation
     */
    record Flow(String protocol, String destination, int port, String target, int targetPort) {

        public boolean udp() {
            return protocol.equals("udp");
        }

        public boolean translated() {
            return !target.equals(destination);
        }
    }

    /**
     * Removes the stale flows, so that the next packet of each is translated anew.
     *
     * @param namespace as for {@link Namespaces#open}
     */
    void remove(String namespace, Predicate<Flow> stale) throws IOException, InterruptedException;
}
