package io.osmia.model;

import io.osmia.wire.swarmkit.PortConfig;

/**
 * A published port as a key: two ports with equal keys cannot both be open on a machine.
 *
 * @param protocol the number of the protocol, which may be one that this version does not know
 */
public record PortNumber(int protocol, int published) {

    public static PortNumber of(PortConfig port) {
        return new PortNumber(port.getProtocolValue(), port.getPublishedPort());
    }
}
