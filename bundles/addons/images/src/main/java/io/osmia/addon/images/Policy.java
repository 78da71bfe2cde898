package io.osmia.addon.images;

import io.osmia.client.plugin.Schedules;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the labels of a service and of the cluster ask for. */
record Policy(Action action, Tags tags, String schedule, String zone, Duration minAge) {

    static final String LABEL = "osmia.auto-update";
    static final String SCHEDULE = LABEL + ".schedule";
    static final String TAGS = LABEL + ".tags";

    /** How long after each due time updates may begin. */
    static final Duration WINDOW = Duration.ofHours(1);

    private static final String UTC = "UTC";

    enum Action {
        OFF, NOTIFY, DEPLOY
    }

    /** What higher versions of the tag mean. */
    enum Tags {
        /** They are ignored. */
        SAME,
        /** Only {@code image outdated} looks for them. */
        ON_REQUEST,
        /** They are a problem. */
        REPORTED,
        /** The newest patch counts as a new image of the tag. */
        PATCH
    }

    static Policy of(ServiceSpec spec, Map<String, String> cluster) {
        Map<String, String> own = spec.getAnnotations().getLabelsMap();
        Map<String, String> labels = new HashMap<>(cluster);
        if (own.containsKey("osmia.route.proxy")) {
            labels.putIfAbsent(LABEL, "notify");
        }
        if (own.containsKey("osmia.route.proxy") || "routes".equals(own.get("com.docker.stack.namespace"))) {
            labels.put(TAGS, "same"); // the versions of the proxy's stack come with those of Osmia
        }
        labels.putAll(own);
        String word = labels.getOrDefault(LABEL, "off");
        Action action = switch (word) {
            case "deploy" -> own.containsKey(LABEL) || !needsOwnLabel(spec) ? Action.DEPLOY : Action.NOTIFY;
            case "notify" -> Action.NOTIFY;
            default -> Action.OFF;
        };
        Tags tags = switch (labels.getOrDefault(TAGS, "")) {
            case "same" -> Tags.SAME;
            case "patch" -> Tags.PATCH;
            default -> word.equals("notify") ? Tags.REPORTED : Tags.ON_REQUEST;
        };
        return new Policy(action, tags, labels.getOrDefault(SCHEDULE, "0 4 * * *"),
                labels.getOrDefault(LABEL + ".zone", UTC), minAgeOf(labels));
    }

    private static Duration minAgeOf(Map<String, String> labels) {
        try {
            return Schedules.duration(labels.getOrDefault(LABEL + ".min-age", "0"));
        } catch (IllegalArgumentException storedByAnOlderManager) {
            return Duration.ZERO;
        }
    }

    /**
     * Why the service may not move together with another one, as the end of a sentence about it.
     *
     * @param patch whether it would get another tag
     */
    static Optional<String> veto(ServiceSpec spec, boolean patch) {
        Map<String, String> own = spec.getAnnotations().getLabelsMap();
        if (own.get(LABEL) instanceof String word && !word.equals("deploy")) {
            return Optional.of("has the label " + LABEL + "=" + word);
        }
        if (patch && "same".equals(own.get(TAGS))) {
            return Optional.of("has the label " + TAGS + "=same");
        }
        return hasData(spec) && !own.containsKey(LABEL)
                ? Optional.of("has data, and lacks the label " + LABEL + "=deploy")
                : Optional.empty();
    }

    /** A rollback undoes neither a new version's changes to data nor the run of a job. */
    private static boolean needsOwnLabel(ServiceSpec spec) {
        boolean runsAtUpdate =
                (spec.hasReplicatedJob() || spec.hasGlobalJob())
                        && !spec.getAnnotations().containsLabels("osmia.schedule");
        return runsAtUpdate || hasData(spec);
    }

    private static boolean hasData(ServiceSpec spec) {
        return !spec.getAnnotations().getLabelsOrDefault("osmia.volumes", "").equals("disposable")
                && spec.getTask().getContainer().getMountsList().stream().anyMatch(Policy::holdsData);
    }

    private static boolean holdsData(Mount mount) {
        return !mount.getReadonly() && mount.getType() != Mount.Type.TMPFS && !mount.getSource().endsWith(".sock");
    }

    String scheduleText() {
        return zone.equals(UTC) ? schedule : schedule + " (" + zone + ")";
    }

    /** The start of the window for updates, if one is open. */
    Optional<Instant> window(Instant now) {
        try {
            return Optional.of(Schedules.lastDue(schedule, zone, now)).filter(due -> due.plus(WINDOW).isAfter(now));
        } catch (IllegalArgumentException storedByAnOlderManager) {
            return Optional.empty();
        }
    }
}
