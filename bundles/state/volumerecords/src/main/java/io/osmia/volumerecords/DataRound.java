package io.osmia.volumerecords;

import io.osmia.model.DataClaims;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** Places the tasks with local data in one round of the scheduler: gathers the facts of each, and asks {@link PlacementRule}. */
public final class DataRound {

    /** @param task with the copies that were found for it, which {@link DataAssignment} checks and records */
    public record Answer(Task task, DataPlacement placement) {}

    private final View view;
    private final SharingServices sharing;

    public DataRound(View view) {
        this.view = view;
        this.sharing = new SharingServices(view);
    }

    public Answer place(Task task, NodeFit nodes) {
        DataUse use = DataUse.of(view, task);
        List<DataRecord> drafts = use.names().stream().map(name -> new DataRecord(view, name)).toList();
        DataClaim.Builder findings = DataClaim.newBuilder().setGeneration(DataAssignment.digest(use, drafts));
        new CopySearch(view, use, nodes, sharing).findAndJoin(drafts)
                .forEach(copy -> findings.addCopies(copy.stored()));
        return new Answer(DataClaims.with(task, findings.build()),
                PlacementRule.decide(PlacementFacts.of(view, use, drafts, nodes, sharing)));
    }

    /** Notes a placement of this round, which the services that share the task's data follow. */
    public void placed(Task task) {
        sharing.placed(task);
    }
}
