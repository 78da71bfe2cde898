package io.osmia.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives each failed request of the year a cause from the calendar, and checks the alerts. It reads nothing of the store. Services are named
 * by their keys in the {@link ShopStack}.
 */
final class OutageOracle {
    enum Cause {
        MACHINE, BAD_VERSION, CACHE, DATABASE_UPDATE, COMMAND, LOAD, WEDGED_TASK, SWITCHOVER, REBOOT
    }

    private record Excuse(Cause cause, Set<String> services, Instant until) {}

    /** @param touched the services of its excuses */
    private record Outage(Instant since, Set<String> touched) {}

    private static final Duration LASTING = Duration.ofMinutes(5);

    private final SimulatedCluster cluster;
    private final List<Excuse> excuses = new ArrayList<>();
    private final Map<Cause, Long> seconds = new EnumMap<>(Cause.class);
    private final Map<String, Outage> failingSince = new TreeMap<>();

    /** By "code name", the text of each alert that has not been resolved. */
    private final SortedMap<String, String> openAlerts = new TreeMap<>();
    private final Map<String, Instant> lastBegun = new TreeMap<>();
    private Instant calmSince = Instant.EPOCH;

    OutageOracle(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void allow(Cause cause, String service, Duration time) {
        allow(cause, List.of(service), time);
    }

    /** For this time from now, the cause explains failed requests of these services, and of those that need them. */
    void allow(Cause cause, Collection<String> services, Duration time) {
        Instant until = cluster.now().plus(time);
        excuses.add(new Excuse(cause, ShopStack.withDependents(services), until));
        if (cause != Cause.BAD_VERSION) {
            calmSince = Collections.max(List.of(calmSince, until));
        }
    }

    /** Records an event that must cost no request, but may delay a verdict (rule 3.18.10). */
    void disturb() {
        calmSince = Collections.max(List.of(calmSince, cluster.now()));
    }

    /** The end of the last fault that no version has caused. */
    Instant calmSince() {
        return calmSince;
    }

    /**
     * @param failures by service, why its requests fail now
     * @param period the time since the last call
     */
    void check(Map<String, String> failures, Duration period) {
        excuses.removeIf(excuse -> excuse.until().isBefore(cluster.now()));
        failingSince.keySet().retainAll(failures.keySet());
        failures.forEach((service, why) -> failed(service, why, period));
    }

    private void failed(String service, String why, Duration period) {
        List<Excuse> open = excuses.stream().filter(excuse -> excuse.services().contains(service)).toList();
        Rules.require(!open.isEmpty(), "a request fails only while a fault explains it", why);
        seconds.merge(open.getFirst().cause(), period.toSeconds(), Long::sum);
        Set<String> touched = new TreeSet<>();
        open.forEach(excuse -> touched.addAll(excuse.services()));
        // An alert names only the cause. If the outage outlasts that, the next cause needs its own time.
        Instant since = failingSince.get(service) instanceof Outage known && touched.containsAll(known.touched())
                ? known.since()
                : cluster.now().minus(period);
        failingSince.put(service, new Outage(since, touched));
        if (!cluster.now().isBefore(since.plus(LASTING))) {
            Rules.require(touched.stream().anyMatch(one -> wasNamed(one, since)),
                    "the alert of a lasting outage names one of " + touched, why);
        }
    }

    private boolean wasNamed(String service, Instant since) {
        String name = " " + ShopStack.service(service);
        return lastBegun.keySet().stream().anyMatch(key -> key.endsWith(name) && wasTold(key, since));
    }

    /** @param alert such as "CRITICAL tasks-failing web: reason", or "RESOLVED tasks-failing web" */
    void received(String alert) {
        cluster.history().add("alert: %s", alert);
        String[] words = alert.split("[ :]", 4);
        String key = words[1] + " " + words[2];
        if (words[0].equals("RESOLVED")) {
            openAlerts.remove(key);
        } else {
            openAlerts.put(key, alert);
            lastBegun.put(key, cluster.now());
        }
    }

    /** Whether the alert is open, or has come since that time. */
    boolean wasTold(String codeAndName, Instant since) {
        return openAlerts.containsKey(codeAndName) || lastBegun.getOrDefault(codeAndName, Instant.EPOCH).isAfter(since);
    }

    /** The alerts that have come since that time, as "code name". */
    List<String> toldSince(Instant since) {
        return lastBegun.entrySet().stream().filter(alert -> alert.getValue().isAfter(since)).map(Map.Entry::getKey)
                .toList();
    }

    /** Call it when all faults have been over for long. */
    void requireNoCriticalAlert() {
        openAlerts.values().forEach(
                alert -> Rules.require(!alert.startsWith("CRITICAL"), "no critical problem outlasts its cause", alert));
    }

    Map<Cause, Long> secondsOfOutage() {
        return seconds;
    }
}
