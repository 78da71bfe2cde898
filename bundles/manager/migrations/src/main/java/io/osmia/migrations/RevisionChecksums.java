package io.osmia.migrations;

import static io.osmia.store.RecordKind.FORMER_SPECS;
import static io.osmia.store.RecordKind.REVISIONS;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.orchestrator.StackHistory;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.ServiceRevisions;
import io.osmia.wire.osmia.StackRevisions;
import io.osmia.wire.osmia.StackServiceChange;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the histories of services and stacks from before release 1.0.0. Their checksums leave out the empty parts of a spec, and the
 * history of a service could outlast it.
 */
final class RevisionChecksums {

    /** A checksum in the old form, with the name of its service. */
    private record Old(String service, int checksum) {}

    private final Map<Old, Integer> converted = new HashMap<>();
    private final List<Edit> edits = new ArrayList<>();

    private RevisionChecksums() {}

    static List<Edit> edits(View view) {
        RevisionChecksums checksums = new RevisionChecksums();
        for (String id : REVISIONS.keys(view)) {
            if (view.get(Table.SERVICES, id) == null) {
                checksums.edits.add(Edit.of("removal of the history of service", id, tx -> SpecHistory.remove(tx, id)));
            }
        }
        view.find(Table.SERVICES, By.ALL).forEach(service -> checksums.convertService(view, service));
        StackHistory.RECORDS.withPrefix(view, "").forEach(checksums::convertStack);
        return checksums.edits;
    }

    private void convertService(View view, Service service) {
        String id = service.getId();
        String name = service.getSpec().getAnnotations().getName();
        List<ServiceSpec> kept = new ArrayList<>(FORMER_SPECS.withPrefix(view, id + ".").values());
        kept.add(service.getSpec());
        for (ServiceSpec spec : kept) {
            converted.put(new Old(name, SpecHistory.crc(SpecHistory.comparable(spec))), SpecHistory.checksum(spec));
        }
        ServiceRevisions stored = REVISIONS.get(view, id);
        ServiceRevisions.Builder history = stored.toBuilder();
        history.getRevisionsBuilderList()
                .forEach(revision -> revision.setChecksum(convert(name, revision.getChecksum())));
        if (!history.build().equals(stored)) {
            edits.add(Edit.of("history of service", id, tx -> REVISIONS.put(tx, id, history.build())));
        }
    }

    private void convertStack(String key, StackRevisions stored) {
        StackRevisions.Builder history = stored.toBuilder();
        history.getRevisionsBuilderList()
                .forEach(revision -> revision.getChangesBuilderList().forEach(this::convertChange));
        if (!history.build().equals(stored)) {
            edits.add(Edit.of("history of stack", key, tx -> StackHistory.RECORDS.put(tx, key, history.build())));
        }
    }

    private void convertChange(StackServiceChange.Builder change) {
        if (change.hasBefore()) {
            change.setBefore(convert(change.getService(), change.getBefore()));
        }
        if (change.hasAfter()) {
            change.setAfter(convert(change.getService(), change.getAfter()));
        }
    }

    /** A checksum of the new form stays, and so does one whose spec is no longer kept. */
    private int convert(String service, int checksum) {
        return converted.getOrDefault(new Old(service, checksum), checksum);
    }
}
