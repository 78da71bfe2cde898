package io.osmia.roles;

import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the cluster's settings to the plugins of this node. Plugins are named as in {@code osmia plugin ls}. */
public interface PluginConfiguration {

    /** Begins a value that names a secret. */
    String SECRET = "secret:";

    /** The source of a value from {@code osmia plugin set}. */
    String CLUSTER = "cluster";

    /** Begins the source of a value from a file of the node. */
    String FILE = "file ";

    /** Stands for a value from a file that may be a credential. */
    String HIDDEN = "(hidden)";

    /** The settings that the metatype of a loaded plugin declares, with their effective values on this node. */
    List<PluginSetting> declared(String plugin);

    /** The requirement that a value for a declared key violates, such as "is true or false". */
    Optional<String> objection(String plugin, String key, String value);

    /** Whether the plugin has a setting. The node remembers this over a restart. */
    boolean isSet(String plugin);

    /**
     * Replaces all settings, and waits until the components have them.
     *
     * @param secrets by the values that name them; a setting whose secret is absent counts as not set
     */
    void apply(List<PluginValues> settings, Map<String, Secret> secrets);

    /** The text with {@code secret:NAME} in place of the data of each secret that a setting names. */
    String withoutSecrets(String text);
}
