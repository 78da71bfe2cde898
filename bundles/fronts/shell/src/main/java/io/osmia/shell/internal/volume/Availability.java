package io.osmia.shell.internal.volume;

import io.osmia.wire.swarmkit.VolumeSpec.VolumeAvailability;

/** The values of {@code --availability}. */
enum Availability {
    ACTIVE,
    PAUSE,
    DRAIN;

    VolumeAvailability value() {
        return VolumeAvailability.valueOf(name());
    }
}
