package io.osmia.raft;

import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.LogKeys;
import io.osmia.roles.LogTimings;
import java.nio.file.Path;

/** Configurations of members for tests. They seal when there are log keys. */
public final class Configs {

    private Configs() {}

    public static RaftConfig member(Path stateDir, RaftIdentity identity, RaftConfig.Start start,
            RaftConfig.Addresses addresses,
            Clock clock, RaftLimits limits, Credentials credentials, LogKeys keys, Exclusion excluded) {
        return new RaftConfig(stateDir, identity, start, addresses, clock, limits, credentials, keys, excluded,
                MissingKey.NOBODY, true, LogTimings.NOBODY);
    }

    public static RaftConfig alone(Path stateDir, RaftIdentity identity, String api, boolean found, Clock clock,
            RaftLimits limits) {
        return member(stateDir, identity, found ? RaftConfig.Start.FOUND : RaftConfig.Start.RECOVER,
                new RaftConfig.Addresses(api, "127.0.0.1:0", ""), clock, limits, null, null, Exclusion.NOBODY);
    }

    public static RaftConfig withKeys(RaftConfig config, LogKeys keys) {
        return withKeys(config, keys, config.missingKey());
    }

    static RaftConfig withKeys(RaftConfig config, LogKeys keys, MissingKey missing) {
        return with(config, config.start(), keys, missing);
    }

    static RaftConfig withStart(RaftConfig config, RaftConfig.Start start) {
        return with(config, start, config.logKeys(), config.missingKey());
    }

    private static RaftConfig with(RaftConfig config, RaftConfig.Start start, LogKeys keys, MissingKey missing) {
        return new RaftConfig(config.stateDir(), config.identity(), start, config.addresses(), config.clock(),
                config.limits(),
                config.credentials(), keys, config.excluded(), missing, config.seal(), config.timings());
    }
}
