package io.osmia.plugins.internal.settings;

import io.osmia.wire.osmia.PluginSetting;
import java.util.List;

/** The settings of plugins on the nodes that are connected to the leader. */
public interface RemoteSettings extends NodeTrials {
    /** Waits for the effective values of that node. Throws the status for the caller if it does not give them. */
    List<PluginSetting> effective(String nodeId, String plugin);
}
