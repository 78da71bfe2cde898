package io.osmia.roles;

import io.osmia.wire.swarmkit.GenericResource;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings of this node, fixed while it runs. They come from command-line flags, else from files under conf/, else they
 * are defaults.
 */
public interface NodeSettings {

    /** The state directory of this node; it exists, is writable and locked by this process. */
    Path stateDir();

    /** Host name for the node's description. */
    String hostname();

    /** Address on which the remote API listens, host:port; port 0 for any free one. */
    String listenRemoteApi();

    /** Address at which other nodes reach the remote API, host:port; empty to derive it from the bound address. */
    String advertiseRemoteApi();

    /** Path of the unix socket for the control API. */
    Path listenControlApi();

    /**
     * Kind of the executor that runs the containers of this node, e.g. {@code docker}; empty for any that is installed.
     * If the given kind is not installed, the node runs no containers.
     */
    default String containerExecutor() {
        return "";
    }

    /** The generic resources of this node, such as GPUs, which tasks can reserve. */
    default List<GenericResource> genericResources() {
        return List.of();
    }

    /** Whether this node only accepts signed plugins, whatever the cluster demands. */
    default boolean pluginsSigned() {
        return false;
    }

    /** Address on which SSH listens, host:port; without a host, on loopback only. Empty to turn SSH off. */
    default String listenSsh() {
        return "";
    }

    /** File with the SSH keys that may log in. */
    default Path sshAuthorizedKeys() {
        return stateDir().resolve("conf").resolve("authorized_keys");
    }

    /** Address on which metrics are served, host:port; without a host, on loopback only. Empty to turn them off. */
    default String listenMetrics() {
        return "";
    }

    /** Address of the Docker API's TLS port, host:port; without a host, on loopback only. Empty to turn it off. */
    default String listenDocker() {
        return "";
    }

    /** Host names and addresses for the certificate of that port, besides those of the machine. */
    default List<String> dockerNames() {
        return List.of();
    }

    /** Address of the dashboard's TLS port, host:port; without a host, on loopback only. Empty for plain HTTP on loopback. */
    default String listenDashboard() {
        return "";
    }

    /** Host names and addresses for the certificate of that port, besides those of the machine. Links use the first. */
    default List<String> dashboardNames() {
        return List.of();
    }

    /** Availability with which this node joins the cluster: {@code active}, {@code pause} or {@code drain}. */
    String availability();
}
