package io.osmia.shell.internal.volume;

import io.osmia.wire.swarmkit.Volume;
import java.util.Locale;

/** Texts about volumes that several commands share. */
final class VolumeTexts {

    private VolumeTexts() {}

    static String name(Volume volume) {
        return volume.getSpec().getAnnotations().getName();
    }

    static String availability(Volume volume) {
        return volume.getSpec().getAvailability().name().toLowerCase(Locale.ROOT);
    }

    static String status(Volume volume) {
        int nodes = volume.getPublishStatusCount();
        if (volume.getPendingDelete()) {
            return "removing";
        }
        if (volume.getVolumeInfo().getVolumeId().isEmpty()) {
            return "pending creation";
        }
        return nodes == 0 ? "created" : "in use (" + nodes + (nodes == 1 ? " node)" : " nodes)");
    }
}
