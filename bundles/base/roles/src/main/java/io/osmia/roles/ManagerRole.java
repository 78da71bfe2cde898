package io.osmia.roles;

/** Registered as a service while this node has a manager's certificate and its store is open. */
public interface ManagerRole {

    String nodeId();

    String clusterId();
}
