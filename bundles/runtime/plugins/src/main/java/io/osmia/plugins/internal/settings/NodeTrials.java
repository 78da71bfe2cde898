package io.osmia.plugins.internal.settings;

import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.wire.osmia.PluginValues;
import java.util.Optional;

/** Lets nodes try the settings of a plugin. */
@FunctionalInterface
public interface NodeTrials {

    /** Waits for the node's answer. Empty if the plugin serves there with these values, or if the node is not connected. */
    Optional<String> refusal(String nodeId, PluginValues values, TrialReport report);
}
