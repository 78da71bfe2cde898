package io.osmia.wire;

/** The VXLAN numbers of networks (rule 5.6.8). A machine can have each number only once on a UDP port. */
public final class VxlanIds {

    /** Option of a network's driver state with its number. */
    public static final String OPTION = "com.docker.network.driver.overlay.vxlanid_list";

    /** Far above the numbers of a swarm on the same machines, which counts from 4096. */
    public static final int FIRST = 8_000_000;
    public static final int LAST = (1 << 24) - 1;

    private VxlanIds() {}
}
