package io.osmia.settings;

import java.util.List;

/** A check that a node repeats for a running task (rule 6.16). It names no host, so it cannot be aimed at anything else. */
public sealed interface Probe {

    /** @param path begins with a slash, and has only visible ASCII characters */
    record Http(int port, String path) implements Probe {}

    record Tcp(int port) implements Probe {}

    record Command(List<String> words) implements Probe {}
}
