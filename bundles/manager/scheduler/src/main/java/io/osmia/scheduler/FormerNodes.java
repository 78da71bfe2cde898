package io.osmia.scheduler;

/** The nodes that a group of tasks had before a rebalance. They win among equally good choices, so that few tasks move. */
public interface FormerNodes {

    FormerNodes NONE = nodeId -> 0;

    int tasksOn(String nodeId);
}
