package io.osmia.plugins.internal.follower;

import io.osmia.wire.osmia.PluginValues;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tries settings that the leader has not stored yet. The calls return at once, and take effect in their order. */
@FunctionalInterface
public interface SettingsOrders {

    /** Completes with the reason why the plugin does not serve with these values; it then has the stored ones again. */
    CompletableFuture<Optional<String>> trial(PluginValues values);

    /** Returns to the stored values, because the leader can no longer say how its change has ended. */
    default void endTrials() {}
}
