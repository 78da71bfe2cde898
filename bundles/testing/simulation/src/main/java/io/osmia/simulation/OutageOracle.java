package io.osmia.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Gives each failed request of the year a cause from the calendar, and checks the alerts. It reads nothing of the store. */
final class OutageOracle {
    enum Cause {
        MACHINE, BAD_VERSION, CACHE, BACKUP, DATABASE_UPDATE, COMMAND, LOAD, WEDGED_TASK, SWITCHOVER, REBOOT
    }

    private static final Duration LASTING = Duration.ofMinutes(5);

    private final SimulatedCluster cluster;
    private final Map<Cause, Instant> allowedUntil = new EnumMap<>(Cause.class);
    private final Map<Cause, Long> seconds = new EnumMap<>(Cause.class);

    /** By "code name", the text of each alert that has not been resolved. */
    private final SortedMap<String, String> openAlerts = new TreeMap<>();
    private final Map<String, Instant> lastBegun = new TreeMap<>();
    private Instant lastSuccess;
    private Instant lastAlert = Instant.EPOCH;

    OutageOracle(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.lastSuccess = cluster.now();
    }

    /** The cause explains failed requests for this time from now. */
    void allow(Cause cause, Duration time) {
        allowedUntil.merge(cause, cluster.now().plus(time), BinaryOperator.maxBy(Instant::compareTo));
    }

    /** The end of the last fault that no version has caused. */
    Instant calmSince() {
        return allowedUntil.entrySet().stream().filter(cause -> cause.getKey() != Cause.BAD_VERSION)
                .map(Map.Entry::getValue)
                .max(Instant::compareTo).orElse(Instant.EPOCH);
    }

    void succeeded() {
        lastSuccess = cluster.now();
    }

    void failed(String why, Duration time) {
        Cause cause = allowedUntil.entrySet().stream().filter(one -> !one.getValue().isBefore(cluster.now()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new BrokenRule("a request fails only while a fault explains it: " + why));
        seconds.merge(cause, time.toSeconds(), Long::sum);
        Rules.require(cluster.now().isBefore(lastSuccess.plus(LASTING)) || isTold(), "a lasting outage is told", why);
    }

    private boolean isTold() {
        return !openAlerts.isEmpty() || lastAlert.isAfter(lastSuccess);
    }

    /** @param alert such as "CRITICAL tasks-failing web: reason", or "RESOLVED tasks-failing web" */
    void received(String alert) {
        cluster.history().add("alert: %s", alert);
        lastAlert = cluster.now();
        String[] words = alert.split("[ :]", 4);
        String key = words[1] + " " + words[2];
        if (words[0].equals("RESOLVED")) {
            openAlerts.remove(key);
        } else {
            openAlerts.put(key, alert);
            lastBegun.put(key, lastAlert);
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
