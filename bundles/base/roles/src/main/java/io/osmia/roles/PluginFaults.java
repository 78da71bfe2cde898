package io.osmia.roles;

import java.util.Optional;

/** Knows which plugins of this node were disabled. Each loop of the leader that calls plugins registers one. */
public interface PluginFaults {

    /** Why the plugins of that bundle are not called any more; empty when they are. */
    Optional<String> trouble(long bundle);
}
