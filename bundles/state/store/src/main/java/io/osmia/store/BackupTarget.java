package io.osmia.store;

import io.osmia.settings.BackupSettings;
import io.osmia.settings.ResticVariables;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Secret;
import java.util.Map;

/** The repository of restic that gets the backups of the cluster and of its volumes. */
public final class BackupTarget {

    private BackupTarget() {}

    /**
     * The variables for restic; empty if the cluster names no repository.
     *
     * @throws IllegalArgumentException with a text for users, if the secret is missing or malformed
     */
    public static Map<String, String> restic(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream().findFirst().map(cluster -> restic(view, cluster.getSpec()))
                .orElse(Map.of());
    }

    /** The image with restic for volumes; may be empty. */
    public static String image(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream().findFirst()
                .map(cluster -> BackupSettings.of(cluster.getSpec()).image()).orElse("");
    }

    /** The variables for a spec that need not be stored. */
    public static Map<String, String> restic(View view, ClusterSpec spec) {
        String name = spec.getAnnotations().getLabelsOrDefault(BackupSettings.RESTIC, "");
        if (name.isEmpty()) {
            return Map.of();
        }
        Secret secret = view.find(Table.SECRETS, By.name(name)).stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no secret " + name
                                + " with restic's environment variables; see 'osmia secret create'"));
        return ResticVariables.of(secret.getSpec());
    }
}
