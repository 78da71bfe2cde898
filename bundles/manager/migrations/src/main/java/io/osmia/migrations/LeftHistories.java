package io.osmia.migrations;

import io.osmia.orchestrator.SpecHistory;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.List;

/** Removes the histories that leaders before release 1.0.0 have left when they removed a service. */
final class LeftHistories {

    private LeftHistories() {}

    static List<Edit> edits(View view) {
        return RecordKind.REVISIONS.keys(view).stream().filter(id -> view.get(Table.SERVICES, id) == null)
                .map(id -> Edit.of("removal of the history of service", id, tx -> SpecHistory.remove(tx, id))).toList();
    }
}
