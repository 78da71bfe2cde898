package io.osmia.addon.images;

import io.osmia.client.plugin.Schedules;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What the labels of a service and of the cluster ask for. */
record Policy(Action action, String schedule) {

    static final String LABEL = "osmia.auto-update";

    /** How long after each due time updates may begin. */
    static final Duration WINDOW = Duration.ofHours(1);

    private static final String SCHEDULE = LABEL + ".schedule";

    enum Action {
        OFF, NOTIFY, DEPLOY
    }

    static Policy of(ServiceSpec spec, Map<String, String> cluster) {
        Map<String, String> labels = spec.getAnnotations().getLabelsMap();
        boolean proxy = labels.containsKey("osmia.route.proxy");
        String word = labels.getOrDefault(LABEL, cluster.getOrDefault(LABEL, proxy ? "notify" : "off"));
        Action action = switch (word) {
            case "deploy" -> labels.containsKey(LABEL) || !needsOwnLabel(spec) ? Action.DEPLOY : Action.NOTIFY;
            case "notify" -> Action.NOTIFY;
            default -> Action.OFF;
        };
        return new Policy(action, labels.getOrDefault(SCHEDULE, cluster.getOrDefault(SCHEDULE, "0 4 * * *")));
    }

    /** A rollback undoes neither a new version's changes to data nor the run of a job. */
    private static boolean needsOwnLabel(ServiceSpec spec) {
        Annotations labels = spec.getAnnotations();
        boolean runsAtUpdate =
                (spec.hasReplicatedJob() || spec.hasGlobalJob()) && !labels.containsLabels("osmia.schedule");
        return runsAtUpdate || (!labels.getLabelsOrDefault("osmia.volumes", "").equals("disposable")
                && spec.getTask().getContainer().getMountsList().stream().anyMatch(Policy::holdsData));
    }

    private static boolean holdsData(Mount mount) {
        return !mount.getReadonly() && mount.getType() != Mount.Type.TMPFS && !mount.getSource().endsWith(".sock");
    }

    /** The start of the window for updates, if one is open. */
    Optional<Instant> window(Instant now) {
        try {
            return Optional.of(Schedules.lastDue(schedule, now))
                    .filter(due -> action == Action.DEPLOY && due.plus(WINDOW).isAfter(now));
        } catch (IllegalArgumentException storedByAnOlderManager) {
            return Optional.empty();
        }
    }
}
