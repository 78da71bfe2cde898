package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.util.Optional;

/** The changes of interfaces that each start of a task waits for. Rarer ones run {@code ip} on a {@link Machine}. */
public interface Interfaces {

    /** Gives the namespace of a process a name. The node has created a named namespace before. */
    void attach(String namespace, long pid) throws IOException;

    /** False if only the file of the namespace is left. */
    boolean canEnter(String namespace) throws InterruptedException;

    /** False also if the interface is missing. */
    boolean isUp(String namespace, String name) throws IOException, InterruptedException;

    /** Replaces a port of the same name. The peer is set up last, so one that is up is complete. */
    void add(SwitchPort port) throws IOException, InterruptedException;

    /** Sets the loopback interface up, and the default route if there is a gateway. */
    void route(String namespace, Optional<String> gateway) throws IOException, InterruptedException;
}
