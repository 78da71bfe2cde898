package io.osmia.network.internal.ports;

import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.kernel.ListeningPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The published ports that this node leaves to other programs of the machine. A program keeps its port while it restarts, since its
 * clients would otherwise reach the service. A service that has only new tasks gets a free port at once: that is how it takes over from
 * a swarm or from Compose. Not thread-safe.
 */
final class YieldedPorts {

    static final Duration RESTART = Duration.ofMinutes(2);

    private static final Pattern LINE = Pattern.compile("(tcp|udp) (\\d{1,5}) ([0-9a-f.:]*)");

    /** @param backends of the service at that time; null if an earlier process of the node has seen the program */
    private record Sighting(long nanos, @Nullable List<String> backends) {

        boolean holds(long now, List<String> present) {
            boolean replaced = backends != null && !present.isEmpty() && Collections.disjoint(backends, present);
            return !replaced && now - nanos < RESTART.toNanos();
        }
    }

    private final Path file;
    private final Map<ListeningPort, Sighting> sightings = new HashMap<>();
    private boolean loaded;

    /** @param file keeps the ports over a reboot, after which the node may start before the program */
    YieldedPorts(Path file) {
        this.file = file;
    }

    /** @param now running time in nanoseconds */
    void update(List<PortPublication> publications, Collection<ListeningPort> listeners, long now) throws IOException {
        load(now);
        Set<ListeningPort> before = ports();
        Map<String, List<String>> backends = new HashMap<>();
        publications.forEach(one -> one.ports().forEach(port -> backends.put(port.key(), one.backends())));
        listeners.forEach(listener -> sightings.put(listener, new Sighting(now, backends.get(listener.key()))));
        sightings.entrySet().removeIf(last -> {
            List<String> present = backends.get(last.getKey().key());
            return present == null || !last.getValue().holds(now, present);
        });
        if (!before.equals(ports())) {
            save();
        }
    }

    Set<ListeningPort> ports() {
        return Set.copyOf(sightings.keySet());
    }

    private void load(long now) throws IOException {
        if (!loaded && Files.exists(file)) {
            for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                Matcher port = LINE.matcher(line);
                if (port.matches()) {
                    sightings.put(new ListeningPort(port.group(1), Integer.parseInt(port.group(2)), port.group(3)),
                            new Sighting(now, null));
                }
            }
        }
        loaded = true;
    }

    private void save() {
        try {
            Files.write(file,
                    ports().stream().map(one -> one.protocol() + " " + one.port() + " " + one.address()).toList());
        } catch (IOException e) {
            // A full disk is reported elsewhere, and must not keep the rules from changing.
        }
    }
}
