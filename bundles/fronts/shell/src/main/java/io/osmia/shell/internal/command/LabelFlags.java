package io.osmia.shell.internal.command;

import io.osmia.client.text.Pairs;
import io.osmia.wire.swarmkit.Annotations;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that change labels. */
public final class LabelFlags {

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Set a label; replaces all existing labels. Repeatable.")
    private @Nullable List<String> all;

    @Option(names = "--label-add", paramLabel = "KEY=VALUE", description = "Add or change a label. Repeatable.")
    private @Nullable List<String> added;

    @Option(names = "--label-rm", paramLabel = "KEY", description = "Remove a label. Repeatable.")
    private @Nullable List<String> removed;

    public void mergeInto(Annotations.Builder annotations) {
        if (all != null) {
            annotations.clearLabels().putAllLabels(parse(all));
        }
        if (added != null) {
            annotations.putAllLabels(parse(added));
        }
        if (removed != null) {
            removed.forEach(key -> removeFrom(annotations, key));
        }
    }

    public static Map<String, String> parse(List<String> words) {
        return Failure.parsing(() -> Pairs.parse(words, "label"));
    }

    private static void removeFrom(Annotations.Builder annotations, String key) {
        if (!annotations.containsLabels(key)) {
            throw Failure.refused("there is no label " + key + " to remove");
        }
        annotations.removeLabels(key);
    }
}
