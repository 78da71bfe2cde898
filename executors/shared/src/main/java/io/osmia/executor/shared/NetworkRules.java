package io.osmia.executor.shared;

/** Constants for tasks with a network, shared by the container executors. */
public final class NetworkRules {

    /** Where the container sees the file of {@link io.osmia.api.executor.TaskNetwork#resolvConf}. */
    public static final String RESOLV_CONF = "/etc/resolv.conf";

    private NetworkRules() {}
}
