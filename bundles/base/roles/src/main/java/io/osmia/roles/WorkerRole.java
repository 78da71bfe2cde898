package io.osmia.roles;

/** Registered as a service while this node may run tasks: on every node with a certificate, including managers. */
public interface WorkerRole {

    String nodeId();

    String clusterId();
}
