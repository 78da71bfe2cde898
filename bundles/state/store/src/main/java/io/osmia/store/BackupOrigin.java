package io.osmia.store;

import io.osmia.settings.BackupSettings;
import io.osmia.wire.osmia.BackupLedger;
import io.osmia.wire.swarmkit.Cluster;
import java.util.function.UnaryOperator;

/**
 * The identity under which a cluster writes backups. A restored cluster has the id of the original, which may still run, so it
 * gets an origin of its own: that of the original, a dot, and a new part.
 */
public record BackupOrigin(String name) {

    private static final String KEY = "cluster";
    private static final RecordKind<BackupLedger> LEDGER = new RecordKind<>("osmia.backup-ledger",
            "origin and repositories of backups", BackupLedger.getDefaultInstance());

    public static BackupOrigin of(View view) {
        String stored = ledger(view).getOrigin();
        return new BackupOrigin(!stored.isEmpty() ? stored
                : view.find(Table.CLUSTERS, By.ALL).stream().map(Cluster::getId).findFirst().orElse(""));
    }

    public static boolean isRehearsal(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream()
                .anyMatch(cluster -> cluster.getSpec().getAnnotations().containsLabels(BackupSettings.REHEARSAL));
    }

    public static BackupLedger ledger(View view) {
        return LEDGER.get(view, KEY);
    }

    public static BackupLedger note(Tx tx, UnaryOperator<BackupLedger.Builder> change) {
        LEDGER.put(tx, KEY, change.apply(ledger(tx).toBuilder()).build());
        return ledger(tx);
    }

    /** Gives a restored state its origin. */
    public static BackupOrigin fork(Tx tx, String part, boolean rehearsal) {
        for (Cluster cluster : tx.find(Table.CLUSTERS, By.ALL)) {
            note(tx, ledger -> ledger.setOrigin(of(tx).name + "." + part));
            if (rehearsal) {
                Cluster.Builder marked = cluster.toBuilder();
                marked.getSpecBuilder().getAnnotationsBuilder().putLabels(BackupSettings.REHEARSAL, "true");
                tx.update(Table.CLUSTERS, marked.build());
            }
        }
        return of(tx);
    }

    /** Whether the other origin is this one, or one from which this one was restored. */
    public boolean inherits(String other) {
        return (name + ".").startsWith(other + ".");
    }

    public String clusterId() {
        return name.split("\\.", 2)[0];
    }

    public String lastPart() {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
