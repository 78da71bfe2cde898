package io.osmia.roles;

/** Registered as a service on the leader, once no node has the state READY of a former leader any more (rule 6.2.2). */
public interface NodeStatesReset {}
