package io.osmia.executor.docker.internal;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** The default settings for an engine at a given address. */
final class TestSettings {

    private TestSettings() {}

    static Settings of(URI host) {
        return of(host, Duration.ofSeconds(10), Duration.ofSeconds(120));
    }

    static Settings of(URI host, Duration call, Duration work) {
        return new Settings(true, host, Optional.empty(), call, work, Duration.ofSeconds(300),
                Settings.PullPolicy.ALWAYS, 16);
    }
}
