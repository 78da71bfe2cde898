package io.osmia.executor.shared;

/** What applies to tasks with a network on every container engine. */
public final class NetworkRules {

    /** Where the container sees the file of {@link io.osmia.api.executor.TaskNetwork#resolvConf}. */
    public static final String RESOLV_CONF = "/etc/resolv.conf";

    private NetworkRules() {}
}
