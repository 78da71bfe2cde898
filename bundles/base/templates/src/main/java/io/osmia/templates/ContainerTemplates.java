package io.osmia.templates;

import io.osmia.model.SecretVariables;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Expands the fields of a container's spec that may hold templates (rule 9.6.3). All fields share the limits for work and
 * length.
 */
public final class ContainerTemplates {

    /**
     * Characters that the templates may add to a spec, beside those of the service's labels. It is small because a node
     * keeps the result for each of its tasks, and the limits of the store see only the templates.
     */
    private static final int MOST_ADDED = 16_384;

    private final Fields fields;
    private final boolean checks;
    private final Budget budget = new Budget();
    private final Lookup secrets;
    private long room;

    private ContainerTemplates(TaskData data, boolean checks, Lookup secrets) {
        this.secrets = secrets;
        this.fields = data.fields();
        this.checks = checks;
        this.room = MOST_ADDED + data.service().labels().entrySet().stream()
                .mapToLong(label -> label.getKey().length() + label.getValue().length())
                .sum();
    }

    public static ContainerSpec expand(ContainerSpec container, TaskData data) throws TemplateException {
        return expand(container, data, _ -> Optional.empty());
    }

    /** @param secrets gives the secrets that variables name (rule 9.6.6) */
    public static ContainerSpec expand(ContainerSpec container, TaskData data, Lookup secrets)
            throws TemplateException {
        return new ContainerTemplates(data, false, secrets).container(container);
    }

    /** Like {@link #expand}, and also refuses unknown names in branches that this data does not reach. */
    public static ContainerSpec check(ContainerSpec container, TaskData example) throws TemplateException {
        List<String> missing = SecretVariables.unreferenced(container.getEnvList(), container.getSecretsList());
        if (!missing.isEmpty()) {
            throw TemplateException.of(
                    "an environment variable names a secret that the service does not have; add it to its secrets",
                    missing.getFirst());
        }
        return new ContainerTemplates(example, true, _ -> Optional.of("x".repeat(64).getBytes(StandardCharsets.UTF_8)))
                .container(container);
    }

    private ContainerSpec container(ContainerSpec container) throws TemplateException {
        ContainerSpec.Builder expanded = container.toBuilder();
        for (int i = 0; i < container.getEnvCount(); i++) {
            expanded.setEnv(i, env(container.getEnv(i)));
        }
        for (int i = 0; i < container.getMountsCount(); i++) {
            expanded.setMounts(i, mount(container.getMounts(i)));
        }
        return expanded.setHostname(text("expanding hostname failed", container.getHostname())).build();
    }

    /** Expands the part after the first {@code =}; an entry without {@code =} is returned unchanged. */
    private String env(String entry) throws TemplateException {
        int equals = entry.indexOf('=');
        if (equals < 0) {
            return entry;
        }
        String name = entry.substring(0, equals);
        // Only names that stand in the text are found, so that the spec shows which variables hold secrets.
        Set<String> named = Set.copyOf(SecretVariables.names(entry));
        Lookup secret = target -> named.contains(target) ? secrets.find(target) : Optional.empty();
        // The value may be a password, so the error has the name alone.
        return name + "="
                + text("expanding env failed: expanding env \"" + name + "\"", entry.substring(equals + 1),
                        Map.of(PayloadTemplates.SECRET, secret));
    }

    private Mount mount(Mount mount) throws TemplateException {
        String failed = "expanding mounts failed: expanding ";
        Mount.Builder expanded = mount.toBuilder()
                .setSource(text(failed + "mount source \"" + mount.getSource() + "\"", mount.getSource()))
                .setTarget(text(failed + "mount target \"" + mount.getTarget() + "\"", mount.getTarget()));
        if (mount.hasVolumeOptions()) {
            Mount.VolumeOptions.Builder options = expanded.getVolumeOptionsBuilder();
            for (var label : mount.getVolumeOptions().getLabelsMap().entrySet()) {
                options.putLabels(label.getKey(), entry(failed + "volume labels", label));
            }
            if (options.hasDriverConfig()) {
                for (var option : mount.getVolumeOptions().getDriverConfig().getOptionsMap().entrySet()) {
                    options.getDriverConfigBuilder()
                            .putOptions(option.getKey(), entry(failed + "volume driver config", option));
                }
            }
        }
        return expanded.build();
    }

    private String entry(String field, Map.Entry<String, String> entry) throws TemplateException {
        return text(field + ": expanding map entry \"" + entry.getKey() + "\"", entry.getValue());
    }

    private String text(String field, String text) throws TemplateException {
        return text(field, text, Map.of());
    }

    private String text(String field, String text, Map<String, Lookup> lookups) throws TemplateException {
        if (!Template.is(text)) {
            return text;
        }
        try {
            return expanded(text, lookups);
        } catch (TemplateException e) {
            throw e.in(field);
        }
    }

    private String expanded(String text, Map<String, Lookup> lookups) throws TemplateException {
        Template template = Template.parse(text);
        if (checks) {
            template.check(fields, lookups.keySet());
        }
        String result = template.expand(fields, lookups, budget);
        room -= result.length() - text.length();
        if (room < 0) {
            throw TemplateException.of(
                    "the templates of the spec together add more than " + MOST_ADDED
                            + " characters to it; put long texts into a config",
                    "");
        }
        return result;
    }
}
