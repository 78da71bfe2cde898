package io.osmia.settings;

import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ResourceRequirements;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings by which a service scales (rule 3.11.1), from {@link ServiceSettings#AUTOSCALE}.
 *
 * @param min the fewest replicas: as given, or more for a {@link MinRunning minimum of running tasks}
 * @param targets at least one
 * @param tolerance the fraction by which the load may differ from its target without a change
 * @param up how long the load must ask for more replicas before the service gets them
 * @param down the same for fewer replicas
 * @param period the time between two measurements
 */
public record Autoscale(long min, long max, List<Target> targets, double tolerance, Duration up, Duration down,
        Duration period) {

    /** The kind of the resources that hold the last changes of each service. */
    public static final String HISTORY = "osmia.autoscaling";

    static final String EXAMPLE = "min=2,max=20,cpu=70%";
    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final List<String> KEYS =
            List.of("min", "max", CPU, MEMORY, "metric", "target", "tolerance", "up", "down", "period");
    private static final long MOST = 100_000;
    private static final Duration LONGEST = Duration.ofHours(24);

    /** @param perTask the load that one task should carry, in the unit of the metric */
    public record Target(String metric, double perTask) {}

    public Autoscale {
        targets = List.copyOf(targets);
    }

    /** Empty without the label, and with an invalid one, stored before it had a meaning. */
    public static Optional<Autoscale> of(ServiceSpec spec) {
        return ServiceSettings.AUTOSCALE.find(spec).filter(scale -> scale.problem(spec).isEmpty())
                .map(scale -> scale.atLeast(MinRunning.fewestReplicas(spec)));
    }

    private Autoscale atLeast(long replicas) {
        return new Autoscale(clamp(replicas), max, targets, tolerance, up, down, period);
    }

    Optional<String> problem(ServiceSpec spec) {
        if (!hasOwnMetric(targets) && ServiceSettings.AUTOSCALE_QUERY.isSet(spec)) {
            return Optional.of(ServiceSettings.AUTOSCALE_QUERY.key() + " needs metric=NAME");
        }
        ResourceRequirements resources = spec.getTask().getResources();
        return targets.stream().anyMatch(target -> target.metric().equals(MEMORY))
                && resources.getReservations().getMemoryBytes() <= 0 && resources.getLimits().getMemoryBytes() <= 0
                        ? Optional.of(
                                "memory is a percentage of the task's memory reservation or limit, and it has neither; example: "
                                        + EXAMPLE)
                        : Optional.empty();
    }

    private static boolean hasOwnMetric(List<Target> targets) {
        return targets.stream().anyMatch(target -> !Set.of(CPU, MEMORY).contains(target.metric()));
    }

    /** The spec with its replicas moved to the nearest bound, if it scales and they are outside. */
    public static ServiceSpec bounded(ServiceSpec spec) {
        return withReplicas(spec, spec.getReplicated().getReplicas());
    }

    /** The spec with these replicas, as far as its bounds allow. A spec that does not scale is returned unchanged. */
    public static ServiceSpec withReplicas(ServiceSpec spec, long replicas) {
        return of(spec)
                .map(scale -> spec.toBuilder()
                        .setReplicated(spec.getReplicated().toBuilder().setReplicas(scale.clamp(replicas))).build())
                .orElse(spec);
    }

    /** The nearest number within the bounds. */
    public long clamp(long replicas) {
        return Math.clamp(replicas, min, max);
    }

    static Autoscale parse(String text) {
        Map<String, String> given = pairs(text);
        require(given.containsKey("max"), "max is missing");
        long min = count("min", given.getOrDefault("min", "1"));
        long max = count("max", given.getOrDefault("max", ""));
        require(max > 0, "max must be at least 1");
        require(min <= max, "min " + min + " is above max " + max);
        List<Target> targets = targets(given);
        require(min > 0 || hasOwnMetric(targets),
                "min=0 needs metric=NAME, because a service without tasks uses no CPU or memory");
        double tolerance = percent("tolerance", given.getOrDefault("tolerance", "10%"));
        require(tolerance < 100, "tolerance must be below 100%");
        Duration period = time("period", given.getOrDefault("period", "15s"));
        require(period.toSeconds() >= 2, "period must be at least 2s");
        return new Autoscale(min, max, targets, tolerance / 100,
                time("up", given.getOrDefault("up", "0s")),
                time("down", given.getOrDefault("down", "5m")), period);
    }

    private static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : text.split(",", -1)) {
            String[] parts = pair.split("=", 2);
            String key = parts[0].strip();
            require(parts.length == 2 && KEYS.contains(key),
                    "'" + pair.strip() + "' is not KEY=VALUE with one of the keys " + String.join(", ", KEYS));
            require(pairs.put(key, parts[1].strip()) == null, key + " is given twice");
        }
        return pairs;
    }

    private static List<Target> targets(Map<String, String> given) {
        List<Target> targets = new ArrayList<>();
        for (String metric : List.of(CPU, MEMORY)) {
            if (given.containsKey(metric)) {
                targets.add(new Target(metric, percent(metric, given.get(metric))));
            }
        }
        require(given.containsKey("metric") == given.containsKey("target"), "metric and target must be set together");
        if (given.containsKey("metric")) {
            require(given.get("metric").matches("[a-z][a-z0-9-]{0,62}"),
                    "metric takes the name of a source, such as prometheus");
            targets.add(new Target(given.get("metric"), number("target", given.getOrDefault("target", ""))));
        }
        require(!targets.isEmpty(), "one of cpu, memory and metric is needed");
        require(targets.stream().allMatch(target -> target.perTask() > 0), "a target must be above 0");
        return targets;
    }

    private static long count(String key, String text) {
        require(text.matches("[0-9]{1,6}") && Long.parseLong(text) <= MOST,
                key + " takes a whole number up to " + MOST);
        return Long.parseLong(text);
    }

    private static double percent(String key, String text) {
        require(text.endsWith("%"), key + " takes a percentage, with its sign");
        return number(key, text.substring(0, text.length() - 1).strip());
    }

    private static double number(String key, String text) {
        require(text.matches("[0-9]{1,15}(\\.[0-9]{1,9})?"), key + " takes a number such as 70 or 0.5");
        return Double.parseDouble(text);
    }

    private static Duration time(String key, String text) {
        String rule = key + " takes a time between 0s and 24h, such as 30s or 5m";
        Duration time;
        try {
            time = Times.of(GoDuration.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(rule + "; example: " + EXAMPLE, e);
        }
        require(!time.isNegative() && time.compareTo(LONGEST) <= 0, rule);
        return time;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem + "; example: " + EXAMPLE);
        }
    }
}
