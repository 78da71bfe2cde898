package io.osmia.settings;

import java.util.List;

/** A check that a node repeats for a running task (rule 6.16). It connects only to that task. */
public sealed interface Probe {

    /**
     * @param name for the Host header and for TLS, and never resolved; empty if the URL has none
     * @param path begins with a slash, and has only visible ASCII characters
     */
    record Http(boolean tls, String name, int port, String path) implements Probe {

        public Http(int port, String path) {
            this(false, "", port, path);
        }

        /** The value of the Host header. A name lacks the scheme's default port, as in a browser's request. */
        public String host() {
            if (name.isEmpty()) {
                return "localhost:" + port;
            }
            return port == (tls ? 443 : 80) ? name : name + ":" + port;
        }
    }

    record Tcp(int port) implements Probe {}

    record Command(List<String> words) implements Probe {}
}
