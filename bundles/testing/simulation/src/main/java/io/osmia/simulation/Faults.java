package io.osmia.simulation;

/**
 * What goes wrong by itself.
 *
 * @param latencyMillis the longest time that a message takes
 * @param lostOneIn how many messages there are for each that is lost; 0 when none is
 * @param deathOneIn how many moments before and after writes there are for each at which the leader dies; 0 when it lives
 */
record Faults(int latencyMillis, int lostOneIn, int deathOneIn) {

    static final Faults NONE = new Faults(2, 0, 0);
}
