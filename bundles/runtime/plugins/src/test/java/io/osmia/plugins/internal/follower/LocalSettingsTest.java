package io.osmia.plugins.internal.follower;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.PluginsInFelix;
import io.osmia.plugins.internal.jar.TestJars;
import io.osmia.roles.PluginConfiguration;
import io.osmia.wire.osmia.PluginSetting;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Secret;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalSettingsTest extends PluginsInFelix implements PluginConfiguration {

    /** The values that the plugin has had, in order. */
    private final List<String> delivered = new ArrayList<>();
    private LocalSettings settings;

    @BeforeEach
    void beginTrial() throws IOException {
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        settings = new LocalSettings(plugins, this);
        store("old");
        assertThat(settings.trial(values("spread", "new"), TrialReport.untried()).join()).isEmpty();
    }

    @Test
    void aTrialLastsUntilItsValuesAreStored() {
        store("old");
        store("new");
        store("later");
        assertThat(delivered).containsExactly("old", "new", "later");
    }

    @Test
    void aTrialEndsWithTheConnectionToTheLeader() {
        settings.endTrials();
        settings.trial(values("absent", "any"), TrialReport.untried()).join(); // waits for the call before it
        assertThat(delivered).containsExactly("old", "new", "old");
    }

    @Test
    void aManagerThatLacksASecretYetDoesNotTryIt() {
        assertThat(settings.trial(values("spread", "secret:new"), TrialReport.untried()).join()).isEmpty();
        assertThat(delivered).containsExactly("old", "new", "old");
    }

    private void store(String value) {
        settings.store(List.of(values("spread", value)), _ -> Optional.empty());
    }

    private static PluginValues values(String plugin, String value) {
        return PluginValues.newBuilder().setName(plugin).putValues("key", value).build();
    }

    @Override
    public void apply(List<PluginValues> all, Map<String, Secret> secrets) {
        String value = all.getFirst().getValuesOrThrow("key");
        if (delivered.isEmpty() || !delivered.getLast().equals(value)) {
            delivered.add(value);
        }
    }

    @Override
    public List<PluginSetting> declared(String plugin) {
        return List.of();
    }

    @Override
    public Optional<String> objection(String plugin, String key, String value) {
        return Optional.empty();
    }

    @Override
    public boolean isSet(String plugin) {
        return true;
    }

    @Override
    public String withoutSecrets(String text) {
        return text;
    }
}
