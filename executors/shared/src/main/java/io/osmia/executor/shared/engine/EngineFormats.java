package io.osmia.executor.shared.engine;

import io.osmia.api.executor.Port;
import io.osmia.api.executor.Privileges;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Values that Docker and Podman write alike. */
public final class EngineFormats {

    private EngineFormats() {}

    /** A time; {@link Instant#EPOCH} when it is missing, or the year 1, which stands for "never". */
    public static Instant instant(String text) {
        try {
            Instant instant = OffsetDateTime.parse(text).toInstant();
            return instant.isBefore(Instant.EPOCH) ? Instant.EPOCH : instant;
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    /** A time in seconds, without loss of precision. */
    public static String seconds(Instant instant) {
        return String.format("%d.%09d", instant.getEpochSecond(), instant.getNano());
    }

    /** The port in the container, as in {@code 80/tcp}. */
    public static String portKey(Port port) {
        return port.target() + "/" + port.protocol().name().toLowerCase(Locale.ROOT);
    }

    /**
     * The ports of a task with their ports on the host, in the order of its spec.
     *
     * @param bound the container's ports on the host, by {@link #portKey}
     */
    public static List<Port> published(List<Port> wanted, Map<String, Set<Integer>> bound) {
        Map<String, Set<Integer>> free = new HashMap<>();
        for (Port port : wanted) {
            // Reserves the ports with a fixed number; the others get the remaining ones.
            free.computeIfAbsent(portKey(port), key -> new LinkedHashSet<>(bound.getOrDefault(key, Set.of())))
                    .remove(port.published());
        }
        List<Port> published = new ArrayList<>();
        for (Port port : wanted) {
            Iterator<Integer> left = free.getOrDefault(portKey(port), Set.of()).iterator();
            if (bound.getOrDefault(portKey(port), Set.of()).contains(port.published())) {
                published.add(port);
            } else if (port.published() == 0 && left.hasNext()) {
                published.add(port.publishedAt(left.next()));
                left.remove();
            }
        }
        return published;
    }

    /** Converts a line {@code IP name ...} of a hosts file to entries {@code name:IP}; none if it has no name. */
    public static List<String> hosts(String line) {
        String[] words = line.strip().split("\\s+");
        return Arrays.stream(words).skip(1).map(name -> name + ":" + words[0]).toList();
    }

    /** The options for the SELinux label of a container. */
    public static List<String> seLinux(Privileges.SeLinux label) {
        List<String> options = new ArrayList<>();
        if (label.disable()) {
            options.add("disable");
        }
        addPart(options, "user", label.user());
        addPart(options, "role", label.role());
        addPart(options, "type", label.type());
        addPart(options, "level", label.level());
        return options;
    }

    private static void addPart(List<String> options, String name, String value) {
        if (!value.isEmpty()) {
            options.add(name + ":" + value);
        }
    }
}
