package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A label that configures a service. {@link ServiceSettings} declares them all.
 *
 * @param topic the heading in the help and in the manual; empty for a label that only Osmia writes
 * @param ofContainer whether it is a label of the container, so that a change replaces the tasks
 * @param defaultText the value that an absent label stands for
 * @param parent the setting without which this one is refused
 */
public record Setting<T>(String topic, String key, ValueType<T> type, boolean ofContainer, Flag flag,
        @Nullable String defaultText, Modes modes, @Nullable Setting<?> parent, List<Rule<T>> rules,
        String sentence, String example) {

    /** Ends the key of a setting that stands for several labels, whose last parts the user chooses. */
    static final String ANY_NAME = "NAME";

    /** The flag of {@code service create} and {@code service update}. Its name is empty if there is none. */
    public record Flag(String name, Kind kind) {
        public enum Kind {
            SINGLE,
            /** The values are joined by commas. */
            REPEATED,
            /** The flag also sets other parts of the spec, so the shell declares it. */
            SHARED
        }
    }

    /** Relates a well-formed value to the rest of the spec. */
    public interface Rule<T> {
        Optional<String> problem(T value, ServiceSpec spec);
    }

    public static <T> Builder<T> label(String topic, String key, ValueType<T> type) {
        return new Builder<>(topic, key, type);
    }

    boolean covers(String label) {
        return key.endsWith(ANY_NAME) ? label.regionMatches(0, key, 0, key.length() - ANY_NAME.length())
                : label.equals(key);
    }

    /** This setting; or, if it stands for several labels, one setting for each of them in the spec, also in the wrong place. */
    Stream<Setting<?>> expanded(ServiceSpec spec) {
        if (!key.endsWith(ANY_NAME)) {
            return Stream.of(this);
        }
        return Stream.of(spec.getAnnotations().getLabelsMap(), spec.getTask().getContainer().getLabelsMap())
                .flatMap(labels -> labels.keySet().stream()).filter(this::covers).sorted()
                .map(label -> new Setting<>(topic, label, type, ofContainer, flag, defaultText, modes, parent, rules,
                        sentence, example));
    }

    /** Whether the spec has the label, valid or not. */
    public boolean isSet(ServiceSpec spec) {
        return labels(spec).containsKey(key);
    }

    /** Empty without the label, and for a malformed value or a wrong mode: the label may have been stored before it had a meaning. */
    public Optional<T> find(ServiceSpec spec) {
        try {
            return isSet(spec) && modes.include(spec) ? Optional.of(parse(labels(spec))) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** As {@link #find}, for a setting with a default. */
    public T of(ServiceSpec spec) {
        return find(spec).orElseGet(() -> parse(Map.of()));
    }

    /** @throws IllegalArgumentException that names the label, if its value is malformed */
    public T parse(Map<String, String> labels) {
        String text = Objects.requireNonNull(labels.getOrDefault(key, defaultText), key);
        try {
            return type.parser().apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(refusal(labels, String.valueOf(e.getMessage())), e);
        }
    }

    /** Why the API refuses this label of the spec. */
    public Optional<String> problem(ServiceSpec spec) {
        if (!isSet(spec)) {
            return Optional.empty();
        }
        if (parent != null && !parent.isSet(spec)) {
            return Optional.of("label " + key + " needs the label " + parent.key);
        }
        try {
            T value = parse(labels(spec));
            return (modes.include(spec) ? rules.stream().flatMap(rule -> rule.problem(value, spec).stream())
                    : Stream.of(modes.refusal)).findFirst().map(problem -> refusal(labels(spec), problem));
        } catch (IllegalArgumentException malformed) {
            return Optional.ofNullable(malformed.getMessage());
        }
    }

    /** An empty text removes the label. */
    public void set(ServiceSpec.Builder spec, String text) {
        if (ofContainer && text.isEmpty()) {
            spec.getTaskBuilder().getContainerBuilder().removeLabels(key);
        } else if (ofContainer) {
            spec.getTaskBuilder().getContainerBuilder().putLabels(key, text);
        } else if (text.isEmpty()) {
            spec.getAnnotationsBuilder().removeLabels(key);
        } else {
            spec.getAnnotationsBuilder().putLabels(key, text);
        }
    }

    private Map<String, String> labels(ServiceSpec spec) {
        return ofContainer ? spec.getTask().getContainer().getLabelsMap() : spec.getAnnotations().getLabelsMap();
    }

    private String refusal(Map<String, String> labels, String problem) {
        // A status with a long description would exceed gRPC's limit for trailers.
        return (ofContainer ? "container label " : "label ") + UnknownLabel.shortened(key) + "='"
                + UnknownLabel.shortened(labels.getOrDefault(key, "")) + "': " + problem;
    }

    /** Begins with a label of the service for all modes, without flag, default or rules. */
    public static final class Builder<T> {
        private final String topic;
        private final String key;
        private final ValueType<T> type;
        private final List<Rule<T>> rules = new ArrayList<>();
        private boolean ofContainer;
        private Flag flag = new Flag("", Flag.Kind.SHARED);
        private @Nullable String defaultText;
        private Modes modes = Modes.ALL;
        private @Nullable Setting<?> parent;

        private Builder(String topic, String key, ValueType<T> type) {
            this.topic = topic;
            this.key = key;
            this.type = type;
        }

        public Builder<T> ofContainer() {
            ofContainer = true;
            return this;
        }

        public Builder<T> flag(String name) {
            return flag(name, Flag.Kind.SINGLE);
        }

        public Builder<T> flag(String name, Flag.Kind kind) {
            flag = new Flag(name, kind);
            return this;
        }

        public Builder<T> byDefault(String text) {
            defaultText = text;
            return this;
        }

        public Builder<T> modes(Modes allowed) {
            modes = allowed;
            return this;
        }

        public Builder<T> needs(Setting<?> other) {
            parent = other;
            return modes(other.modes);
        }

        public Builder<T> rule(Rule<T> rule) {
            rules.add(rule);
            return this;
        }

        public Builder<T> refusedIf(Predicate<ServiceSpec> conflict, String problem) {
            return rule((_, spec) -> conflict.test(spec) ? Optional.of(problem) : Optional.empty());
        }

        public Setting<T> describe(String sentence, String example) {
            return new Setting<>(topic, key, type, ofContainer, flag, defaultText, modes, parent, List.copyOf(rules),
                    sentence, example);
        }
    }
}
