package io.osmia.control;

/** Marker service, registered while the cluster object and the leader's node object are in the store. */
public interface Founded {}
