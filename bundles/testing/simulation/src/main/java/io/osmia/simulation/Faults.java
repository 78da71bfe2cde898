package io.osmia.simulation;

/**
 * The rates of random faults.
 *
 * @param latencyMillis maximum delay of a message
 * @param lostOneIn one in this number of messages is lost; 0 for none
 * @param deathOneIn the leader crashes at one in this number of points before and after writes; 0 for never
 */
record Faults(int latencyMillis, int lostOneIn, int deathOneIn) {

    static final Faults NONE = new Faults(2, 0, 0);
}
