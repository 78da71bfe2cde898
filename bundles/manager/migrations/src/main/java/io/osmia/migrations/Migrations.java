package io.osmia.migrations;

import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeSoftware;
import io.osmia.store.By;
import io.osmia.store.ContentVersion;
import io.osmia.store.Feature;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the store to the content version of this release. A new leader does that before its loops and calls start (rule 8.9.6). */
public final class Migrations {

    private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);

    /** In the order in which they run. Add new ones at the end, and remove none. */
    private static final List<Migration> ALL = List.of(
            new Migration(9, "descriptions of nodes", ExecutorLabels::edits),
            new Migration(9, "marks in statuses", StatusMarks::edits),
            new Migration(9, "records of local volumes", SlotHomes::edits),
            new Migration(9, "histories of removed services", LeftHistories::edits),
            new Migration(9, "warnings of deployments", QuotedWarnings::edits),
            new Migration(9, "secrets of git and restic", TextSecrets::edits),
            new Migration(9, "messages of git stacks", GitMessages::edits),
            new Migration(9, "unfinished commits of git stacks", GitRollbacks::edits),
            new Migration(9, "copies that tasks have left", PastFailovers::edits),
            new Migration(9, "defaults of networks", NetworkDefaults::edits));

    private Migrations() {}

    /**
     * Blocks until the store is converted, and writes nothing if it is already.
     *
     * @throws StoreException if the store refuses an edit; the next call continues there
     */
    public static void apply(Store store, long term) {
        int oldest = oldestContent(store.view());
        for (Migration migration : ALL) {
            if (migration.version() > oldest) {
                run(migration, store, term);
            }
        }
        if (ContentVersion.of(store.view()) < FeatureLevel.CURRENT) {
            store.update(term, ContentVersion::raise);
        }
    }

    /** A manager of an earlier release may have led since the last conversion, and has then stored its own forms. */
    private static int oldestContent(View view) {
        return view.find(Table.NODES, By.ALL).stream()
                .filter(node -> Feature.mayLead(node) && NodeSoftware.isOsmia(node))
                .mapToInt(FeatureLevel::of).reduce(ContentVersion.of(view), Math::min);
    }

    private static void run(Migration migration, Store store, long term) {
        List<Edit> edits = migration.edits().apply(store.view());
        if (edits.isEmpty()) {
            return;
        }
        for (StoreException refusal : store.batch(term,
                edits.stream().<Consumer<Tx>>map(edit -> edit::apply).toList())) {
            if (refusal != null) {
                throw refusal;
            }
        }
        LOG.info("store: converted {} ({})", migration.subject(), edits.size());
    }
}
