package io.osmia.api.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One value of a plugin.
 *
 * @param name lower-case letters, digits and underscores. The endpoint adds {@code _total} to that of a counter
 * @param type how the value changes
 * @param help one sentence for people
 * @param labels with names of the same form. Anyone who reaches the endpoint reads the values
 * @param value not negative for a counter
 */
public record Metric(String name, Type type, String help, Map<String, String> labels, double value) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]*");

    /** The types of Prometheus. */
    public enum Type {
        /** It goes up and down. */
        GAUGE,
        /** It only grows, until the plugin restarts. */
        COUNTER
    }

    /** @throws IllegalArgumentException for an invalid name, or a negative counter */
    public Metric {
        labels = Map.copyOf(labels);
        requireName(name);
        labels.keySet().forEach(Metric::requireName);
        if (type == Type.COUNTER && value < 0) {
            throw new IllegalArgumentException("counter " + name + " is negative");
        }
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' must be lower-case letters, digits and underscores");
        }
    }

    /** A gauge without labels. */
    public static Metric gauge(String name, String help, double value) {
        return new Metric(name, Type.GAUGE, help, Map.of(), value);
    }

    /** A counter without labels. */
    public static Metric counter(String name, String help, double value) {
        return new Metric(name, Type.COUNTER, help, Map.of(), value);
    }

    /** This metric with one more label. */
    public Metric with(String label, String text) {
        Map<String, String> all = new HashMap<>(labels);
        all.put(label, text);
        return new Metric(name, type, help, all, value);
    }
}
