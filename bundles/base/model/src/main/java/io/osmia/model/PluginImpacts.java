package io.osmia.model;

import io.osmia.wire.osmia.PluginImpact;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a change of a plugin does to running tasks, as nodes and clients read it. */
public final class PluginImpacts {
    private static final int NAMED_IN_SUMMARY = 5;
    private static final int LONGEST_REASON = 400;

    private PluginImpacts() {}

    public static PluginImpact of(Task task, PluginImpact.Effect effect, String reason) {
        return PluginImpact.newBuilder().setEffect(effect).addTasks(TaskFacts.name(task, task.getNodeId()))
                .setReason(reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) + "..." : reason)
                .build();
    }

    /** Joins the impacts with the same effect and reason. The worst come first. */
    public static List<PluginImpact> merged(Collection<PluginImpact> impacts) {
        Map<PluginImpact, Set<String>> tasks = new TreeMap<>(
                Comparator.comparing(PluginImpact::getEffectValue).reversed().thenComparing(PluginImpact::getTemporary)
                        .thenComparing(PluginImpact::getReason));
        impacts.forEach(impact -> tasks.computeIfAbsent(impact, _ -> new TreeSet<>()).addAll(impact.getTasksList()));
        return tasks.entrySet().stream()
                .map(same -> same.getKey().toBuilder().clearTasks().addAllTasks(same.getValue()).build()).toList();
    }

    public static String text(PluginImpact impact) {
        String effect = switch (impact.getEffect()) {
            case STOP -> "would be stopped";
            case NO_NODE -> impact.getTemporary() ? "would wait at a restart" : "would find no node at a restart";
            case SETTING_IGNORED -> "a stored setting would be ignored";
            case NO_RESTART, UNRECOGNIZED -> "could not start again";
        };
        return (String.join(", ", impact.getTasksList()) + " " + effect + ": " + impact.getReason()).strip();
    }

    /** The beginning of at least one impact, short enough for the status of a call. */
    public static String summary(List<PluginImpact> impacts) {
        PluginImpact first = impacts.getFirst();
        List<String> named = first.getTasksList().stream().limit(NAMED_IN_SUMMARY).toList();
        int others = impacts.stream().mapToInt(PluginImpact::getTasksCount).sum() - named.size();
        return text(first.toBuilder().clearTasks().addAllTasks(named).build())
                + (others == 0 ? "" : " (" + others + " more; --dry-run names all tasks)");
    }

    /** The impacts for which an update is refused. */
    public static List<PluginImpact> lasting(Collection<PluginImpact> impacts) {
        return impacts.stream().filter(impact -> !impact.getTemporary()).toList();
    }

    public static boolean stopsTasks(List<PluginImpact> impacts) {
        return impacts.stream().anyMatch(impact -> impact.getEffect() == PluginImpact.Effect.STOP);
    }

    /** Whether these changed settings may switch their plugin off. That is never refused for its impacts. */
    public static boolean switchesOff(Map<String, String> settings) {
        return !settings.getOrDefault("enabled", "true").strip().matches("(?i)true|yes|on|1");
    }
}
