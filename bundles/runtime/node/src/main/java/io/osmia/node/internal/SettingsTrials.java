package io.osmia.node.internal;

import io.osmia.pluginhost.PluginServices;
import io.osmia.roles.PluginTrials;
import io.osmia.wire.osmia.PluginImpact;
import java.util.List;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds the stored settings that a new version of a plugin would not read. */
@Component
public final class SettingsTrials implements PluginTrials {

    private final BundleContext context;
    private final ConfigurationFeed feed;

    @Activate
    public SettingsTrials(BundleContext context, @Reference ConfigurationFeed feed) {
        this.context = context;
        this.feed = feed;
    }

    @Override
    public List<PluginImpact> beforeStart(long candidate) {
        Bundle bundle = context.getBundle(candidate);
        return feed.ignoredBy(bundle).stream()
                .map(key -> PluginImpact.newBuilder().setEffect(PluginImpact.Effect.SETTING_IGNORED)
                        .setReason("version " + bundle.getVersion() + " has no setting " + key + "; 'osmia plugin set "
                                + PluginServices.pluginName(bundle) + " " + key + "=' removes the value")
                        .build())
                .toList();
    }

    @Override
    public boolean covers(Class<?> serviceType) {
        return false;
    }

    @Override
    public Optional<Trial> begin(long former) {
        return Optional.empty();
    }
}
