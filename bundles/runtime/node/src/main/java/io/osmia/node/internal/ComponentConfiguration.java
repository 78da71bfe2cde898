package io.osmia.node.internal;

import io.osmia.roles.PluginConfiguration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The configuration of one component, for Config Admin.
 *
 * @param properties by key, with the types that the component expects
 * @param faults errors; a component with errors is turned off if it supports that
 * @param hints values that were accepted, but may not mean what the user intended
 */
record ComponentConfiguration(Dictionary<String, Object> properties, List<String> faults, List<String> hints) {

    private static final String SWITCH = "enabled";

    /** The setting that tells a component why it is turned off. */
    private static final String FAULT = "settings.fault";

    /** For a component without declared settings: all values are strings, or lists where they contain commas. */
    static ComponentConfiguration asTheyStand(SortedMap<String, Setting> settings) {
        Dictionary<String, Object> properties = new Hashtable<>();
        settings.forEach((key, setting) -> put(properties, key, setting.text()));
        return new ComponentConfiguration(properties, List.of(), List.of());
    }

    private static void put(Dictionary<String, Object> properties, String key, String text) {
        if (text.contains(",")) {
            properties.put(key, Arrays.stream(text.split(",")).map(String::strip).toArray(String[]::new));
        } else if (!text.isEmpty()) {
            properties.put(key, text);
        }
    }

    /**
     * Converts the settings to the declared types. An empty value counts as absent, so that the component's default
     * applies.
     */
    static ComponentConfiguration of(SortedMap<String, Setting> settings, SortedMap<String, DeclaredSetting> known) {
        ComponentConfiguration values =
                new ComponentConfiguration(new Hashtable<>(), new ArrayList<>(), new ArrayList<>());
        settings.values().forEach(setting -> values.add(setting, known, !known.containsKey(SWITCH)));
        // The component's own advice would name a flag or a file, over which the cluster's value takes precedence.
        if (settings.get(SWITCH) instanceof Setting off && off.source().equals(PluginConfiguration.CLUSTER)
                && Boolean.FALSE.equals(values.properties.get(SWITCH)) && known.containsKey(FAULT)) {
            values.properties.put(FAULT,
                    "the cluster has enabled=false; '" + off.file() + " enabled=' resets that");
        }
        if (!values.faults.isEmpty() && known.containsKey(SWITCH)) {
            values.properties.put(SWITCH, false);
            if (known.containsKey(FAULT)) {
                values.properties.put(FAULT, String.join("; ", values.faults));
            }
        }
        return values;
    }

    /** For a component that has to run: an invalid value is a fault, and its default applies. */
    static ComponentConfiguration withDefaults(SortedMap<String, Setting> settings,
            SortedMap<String, DeclaredSetting> known) {
        ComponentConfiguration values =
                new ComponentConfiguration(new Hashtable<>(), new ArrayList<>(), new ArrayList<>());
        settings.values().forEach(setting -> values.add(setting, known, false));
        return values;
    }

    /** @param keepsInvalid whether the component gets an invalid text, and so fails to start */
    private void add(Setting setting, SortedMap<String, DeclaredSetting> known, boolean keepsInvalid) {
        DeclaredSetting attribute = known.get(setting.key());
        if (attribute == null) {
            hints.add(setting.file() + ": there is no setting '" + setting.key() + "' (line " + setting.line()
                    + "), but "
                    + known.keySet().stream().filter(key -> !key.equals(FAULT)).collect(Collectors.joining(", ")));
            put(properties, setting.key(), setting.text());
            return;
        }
        if (SettingText.word(setting.text()).isEmpty()) {
            return;
        }
        try {
            properties.put(attribute.key(), attribute.value(setting.text()));
        } catch (IllegalArgumentException e) {
            faults.add(setting.wrong(String.valueOf(e.getMessage())));
            if (keepsInvalid) {
                properties.put(attribute.key(), setting.text());
            }
        }
        if (attribute.isDoubtful(setting.text())) {
            hints.add(setting.doubt());
        }
    }
}
