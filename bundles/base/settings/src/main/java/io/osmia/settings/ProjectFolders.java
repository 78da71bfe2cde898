package io.osmia.settings;

import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ConfigSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folders that belong to a Compose project, read from the configs that its deployments leave. A spec does not tell them from other
 * bind mounts.
 *
 * @param root the folder of its files; empty if none is recorded, as for git
 * @param mounted the paths on the nodes of its mounts such as {@code ./data}, which may be in an earlier root
 */
public record ProjectFolders(String root, List<String> mounted) {

    /** The label of a config with the place of a mounted path. Its value is the path as the file names it. */
    public static final String PATH_LABEL = "osmia.stack.folder";

    /** The label of the project's record with its root. */
    public static final String ORIGIN_LABEL = "origin";

    /** A place and an origin both have two words before their path. */
    private static final Pattern PATH = Pattern.compile("(?s)\\S+ \\S+ (/.*)");

    /** @param configs those of other stacks are ignored; a later record of the project replaces an earlier one */
    public static ProjectFolders of(String stack, List<ConfigSpec> configs) {
        String root = "";
        List<String> mounted = new ArrayList<>();
        for (ConfigSpec config : configs) {
            Annotations annotations = config.getAnnotations();
            if (Ownership.stack(annotations).equals(stack)
                    && isWithin(annotations.getLabelsOrDefault(PATH_LABEL, ""), ".")) {
                root = path(annotations.getLabelsOrDefault(ORIGIN_LABEL, "")).orElse(root);
                path(config.getData().toStringUtf8()).ifPresent(mounted::add);
            }
        }
        return new ProjectFolders(root, List.copyOf(mounted));
    }

    private static Optional<String> path(String recorded) {
        Matcher form = PATH.matcher(recorded);
        return form.matches() ? Optional.of(form.group(1)) : Optional.empty();
    }

    boolean contains(String path) {
        return (!root.isEmpty() && isWithin(path, root)) || mounted.stream().anyMatch(own -> isWithin(path, own));
    }

    private static boolean isWithin(String path, String folder) {
        return (path + "/").startsWith(folder + "/");
    }
}
