package io.osmia.plugins.internal.follower;

import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginValues;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tries settings that the leader has not stored yet. The calls return at once, and take effect in their order. */
@FunctionalInterface
public interface SettingsOrders {

    /** Completes with the reason why the plugin does not serve with these values; it then has the stored ones again. */
    CompletableFuture<Optional<String>> trial(PluginValues values, TrialReport report);

    /** The settings that a plugin declares, with their effective values on this node. */
    default CompletableFuture<List<PluginSetting>> effective(String plugin) {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Returns to the stored values, because the leader can no longer say how its change has ended. */
    default void endTrials() {}
}
