package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.SCHEDULE;
import io.osmia.text.Nearest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks that follow from a list of settings. */
public record SettingsTable(List<Setting<?>> settings) {

    private static final String PREFIX = "osmia.";

    /** For each of the two maps of labels. It bounds the work and the answer for a spec with thousands of them. */
    private static final int MOST_UNKNOWN = 8;

    public SettingsTable {
        settings = List.copyOf(settings);
    }

    List<Setting<?>> expanded(ServiceSpec spec) {
        return settings.stream().flatMap(setting -> setting.expanded(spec)).toList();
    }

    /** Why the API refuses the labels of a spec. */
    public Optional<String> problem(ServiceSpec spec) {
        return faults(spec).map(Fault::text).findFirst();
    }

    /** The same without the faults that a stored spec has too: those labels were stored before they had a meaning. */
    public Optional<String> newProblem(ServiceSpec spec, List<ServiceSpec> stored) {
        return faults(spec).filter(fault -> stored.stream().flatMap(this::faults).noneMatch(fault::equals))
                .map(Fault::text).findFirst();
    }

    /** @param value of the label; the text only has its beginning */
    private record Fault(String value, String text) {

        static Fault of(ServiceSpec spec, String key, String text) {
            return new Fault(spec.getAnnotations().getLabelsOrDefault(key, "") + "\n"
                    + spec.getTask().getContainer().getLabelsOrDefault(key, ""), text);
        }
    }

    private Stream<Fault> faults(ServiceSpec spec) {
        return Stream.concat(expanded(spec).stream().flatMap(setting -> fault(setting, spec).stream()),
                unknownPartsOfSchedule(spec));
    }

    private static Optional<Fault> fault(Setting<?> setting, ServiceSpec spec) {
        return setting.problem(spec).or(() -> misplaced(setting, spec))
                .map(text -> Fault.of(spec, setting.key(), text));
    }

    /** Nobody reads a label in the wrong place, so a port would be public, or nothing would be saved. */
    private static Optional<String> misplaced(Setting<?> setting, ServiceSpec spec) {
        boolean misplaced = setting.ofContainer() ? spec.getAnnotations().containsLabels(setting.key())
                : spec.getTask().getContainer().containsLabels(setting.key());
        return misplaced ? Optional.of("label " + UnknownLabel.shortened(setting.key()) + " " + place(setting))
                : Optional.empty();
    }

    private static String place(Setting<?> setting) {
        return setting.ofContainer()
                ? "belongs to the containers, not to the service; set it with --container-label, or under 'labels'"
                        + " outside of 'deploy' in a stack file"
                : "belongs to the service, not to its containers; set it with --label, or under deploy.labels in a"
                        + " stack file";
    }

    /** Rule 3.3.7. */
    private Stream<Fault> unknownPartsOfSchedule(ServiceSpec spec) {
        return spec.getAnnotations().getLabelsMap().keySet().stream()
                .filter(key -> key.startsWith(SCHEDULE.key() + ".") && named(key).isEmpty())
                .sorted()
                .map(key -> Fault.of(spec, key, "unknown label " + UnknownLabel.shortened(key) + "; known: "
                        + children(SCHEDULE).map(Setting::key).collect(Collectors.joining(", "))));
    }

    /** The settings that need this one. */
    public Stream<Setting<?>> children(Setting<?> parent) {
        return settings.stream().filter(setting -> parent.equals(setting.parent()));
    }

    public Optional<Setting<?>> named(String key) {
        return settings.stream().filter(setting -> setting.covers(key)).findFirst();
    }

    /** The first unknown labels of the service and of its container. */
    public List<UnknownLabel> unknown(ServiceSpec spec) {
        return Stream.concat(unknown(spec.getAnnotations().getLabelsMap(), false),
                unknown(spec.getTask().getContainer().getLabelsMap(), true)).toList();
    }

    private Stream<UnknownLabel> unknown(Map<String, String> labels, boolean ofContainer) {
        return labels.keySet().stream().sorted().flatMap(key -> unknown(key, ofContainer).stream()).limit(MOST_UNKNOWN);
    }

    private Optional<UnknownLabel> unknown(String key, boolean ofContainer) {
        Optional<Setting<?>> known = named(key);
        if (known.isPresent()) {
            return known.filter(setting -> setting.ofContainer() != ofContainer)
                    .map(setting -> new UnknownLabel(key, ofContainer, true, "it " + place(setting)));
        }
        return nearest(UnknownLabel.shortened(key))
                .map(meant -> new UnknownLabel(key, ofContainer, true, "did you mean '" + meant + "'?"))
                .or(() -> Optional.of(new UnknownLabel(key, ofContainer, false, "it has no effect"))
                        .filter(_ -> key.startsWith(PREFIX)));
    }

    /** Compares prefix and name separately, since the common prefix would make all short names look alike. */
    private Optional<String> nearest(String key) {
        int dot = key.indexOf('.');
        return Nearest.to(key.substring(0, Math.max(dot, 0)), List.of("osmia"))
                .flatMap(_ -> Nearest.to(key.substring(dot + 1),
                        settings.stream().map(setting -> setting.key().substring(PREFIX.length())).toList()))
                .map(name -> PREFIX + name);
    }
}
