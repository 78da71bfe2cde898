package io.osmia.migrations;

import io.osmia.settings.VolumePolicy;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.LocalData.State;
import java.util.List;

/**
 * Up to release 1.3.0, a task without a policy started without its data. Such a slot goes on with the copy that it uses, also after
 * its next crash. The copy that it has left or lost is still reported, and {@code volume return} still leads there.
 */
final class PastFailovers {

    private PastFailovers() {}

    static List<Edit> edits(View view) {
        return DataRecord.allCopies(view).stream().filter(copy -> !copy.isTolerated() && wasAbandoned(view, copy))
                .map(copy -> Edit.of("copy of", copy.name(),
                        tx -> DataRecord.change(tx, copy.name(), record -> record.put(copy.tolerated()))))
                .toList();
    }

    private static boolean wasAbandoned(View view, Copy copy) {
        CopySlots slots = new CopySlots(view, copy);
        List<String> affected = copy.state() == State.LOST ? copy.allSlots() : copy.divergedSlots();
        return affected.stream().flatMap(slot -> slots.find(slot).stream()).map(DataUse::policy)
                .anyMatch(VolumePolicy.AUTOMATIC::equals);
    }
}
