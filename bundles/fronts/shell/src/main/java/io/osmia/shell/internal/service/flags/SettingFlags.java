package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Amount;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.settings.Setting.Flag.Kind;
import io.osmia.settings.SettingsTable;
import io.osmia.settings.StrategyWeight;
import io.osmia.settings.UnknownLabel;
import io.osmia.shell.internal.command.Failure;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** The flags that a table of settings declares. They set labels, which the manager checks. */
final class SettingFlags {

    private final SettingsTable table;
    private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

    SettingFlags(SettingsTable table) {
        this.table = table;
        table.settings().stream().filter(setting -> setting.flag().kind() != Kind.SHARED)
                .forEach(setting -> options.put(setting, option(setting)));
    }

    @Spec
    void addTo(CommandSpec command) {
        options.values().forEach(command::addOption);
    }

    private static OptionSpec option(Setting<?> setting) {
        OptionSpec.Builder option = OptionSpec.builder(setting.flag().name()).userObject(setting)
                .paramLabel(setting.type().syntax()).description(help(setting).replace("%", "%%"));
        if (setting.type().isBoolean()) {
            return option.type(Boolean.class).arity("0..1").fallbackValue("true").build();
        }
        if (!setting.type().words().isEmpty()) {
            option.completionCandidates(setting.type().words());
        }
        return option.type(setting.flag().kind() == Kind.REPEATED ? String[].class : String.class).arity("1").build();
    }

    private static String help(Setting<?> setting) {
        String usual = Objects.requireNonNullElse(setting.defaultText(), "");
        return setting.sentence()
                + (setting.type().words().isEmpty() ? " Example: '" + setting.example() + "'." : "")
                + (setting.flag().kind() == Kind.REPEATED ? " Repeatable; replaces all existing values." : "")
                + (usual.isEmpty() ? " An empty value removes it." : " Default: " + usual + ".");
    }

    /** The text of the setting's flag, if the user has given it. */
    Optional<String> given(Setting<?> setting) {
        return Optional.ofNullable(options.get(setting)).map(OptionSpec::<Object>getValue)
                .map(value -> value instanceof String[] several ? String.join(",", several) : value.toString());
    }

    void mergeInto(ServiceSpec.Builder spec) {
        options.keySet().forEach(setting -> given(setting).ifPresent(text -> {
            if (text.isEmpty()) {
                table.children(setting).forEach(child -> child.set(spec, ""));
            }
            setting.set(spec, label(setting, text));
        }));
    }

    /** Switches and labels of the container are left out at their default: the latter would replace the tasks. */
    private static String label(Setting<?> setting, String given) {
        // The strategy need not be installed yet: the tasks wait for it. But no plugin can have an invalid name.
        if (setting.equals(ServiceSettings.STRATEGY) && !StrategyWeight.isCombination(given)
                && !given.matches("[a-z0-9-]{0,63}")) {
            throw Failure.usage("--strategy " + given
                    + " is not the name of a strategy: it has lower-case letters, digits and dashes, at most 63");
        }
        // The flag takes sizes such as 1.5g, which the label does not.
        String text = setting.equals(ServiceSettings.SHM_SIZE) ? Long.toString(Amount.bytes(given)) : given;
        return (setting.ofContainer() || setting.type().isBoolean()) && text.equals(setting.defaultText()) ? "" : text;
    }

    /** Refuses a near miss that the stored spec does not have, and warns of the other unknown labels. */
    void checkLabels(ServiceSpec spec, ServiceSpec stored, Consumer<String> warnings) {
        for (UnknownLabel label : table.unknown(spec)) {
            if (label.nearMiss() && !table.unknown(stored).contains(label)) {
                throw Failure.usage(label.text());
            }
            warnings.accept(label.text());
        }
    }
}
