package io.osmia.localdata;

import io.osmia.wire.osmia.SlotVolumes;
import java.util.List;

/** The backups of the slots of a service. It is an OSGi service while this node leads. Thread-safe. */
public interface SlotBackups {

    /** The slots with local data, each with its last backup and its operation. */
    List<SlotVolumes> slots(String serviceId);

    /** Begins a backup, and does not wait for it. Throws the refusal that {@code BackUpVolumes} would give. */
    void begin(SlotVolumes slot);
}
