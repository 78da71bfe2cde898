package io.osmia.addon.git;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.UpdateOutcome;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The last commit that the leader has taken up. Each state is stored before the work that follows it, so a new leader continues there.
 *
 * @param began in milliseconds since 1970
 * @param reason why it was refused or has failed
 * @param watched file and line of the services whose success is not known
 * @param specs as the last commit that was not refused has left them
 * @param implicitFiles of that commit; see {@link ImplicitFiles}
 */
record Deployment(String commit, long began, State state, String reason, Map<String, String> watched,
        Fingerprints specs, List<String> implicitFiles) {

    static final Deployment NONE =
            new Deployment("", 0, State.NEW, "", Map.of(), new Fingerprints(Map.of()), List.of());

    /** A commit is either REFUSED, or goes through WRITING and STARTING to DEPLOYED or FAILED. */
    enum State {
        NEW, REFUSED, WRITING, STARTING, DEPLOYED, FAILED
    }

    static String abbreviated(String commit) {
        return commit.substring(0, Math.min(12, commit.length()));
    }

    boolean isDoneWith(String head) {
        return commit.equals(head) && state != State.WRITING;
    }

    Deployment writing(String head, Instant now) {
        return commit.equals(head) && state == State.WRITING ? this
                : new Deployment(head, now.toEpochMilli(), State.WRITING, "", watched, specs, implicitFiles);
    }

    Deployment refused(String why) {
        return new Deployment(commit, began, State.REFUSED, why, watched, specs, implicitFiles);
    }

    /** A commit that leaves a failing service as it is has not succeeded either, so that service stays watched. */
    Deployment starting(StackPlan plan, Map<String, Service> stored, List<String> files) {
        Map<String, Service> declared = new TreeMap<>(stored);
        declared.keySet().retainAll(plan.services().keySet());
        Set<String> open = new HashSet<>(plan.changedServices());
        declared.forEach((name, service) -> {
            if (watched.containsKey(name) && !service.getUpdateStatus().getState().name().startsWith("ROLLBACK_")) {
                open.add(name);
            }
        });
        Map<String, String> positions = new TreeMap<>(plan.services());
        positions.keySet().retainAll(open);
        return new Deployment(commit, began, State.STARTING, "", positions, Fingerprints.of(declared), files);
    }

    /** The state that follows STARTING, or this one while tasks still start. */
    Deployment judged(OsmiaClient client) {
        boolean pending = false;
        for (String name : watched.keySet()) {
            UpdateOutcome outcome = client.services().named(name).map(service -> UpdateOutcome.of(client, service))
                    .orElseGet(UpdateOutcome.Succeeded::new); // a removal by hand is only a difference
            if (outcome instanceof UpdateOutcome.Failed(String why)) {
                return new Deployment(commit, began, State.FAILED, watched.get(name) + ": service " + name + ": " + why,
                        watched, specs, implicitFiles);
            }
            pending |= outcome instanceof UpdateOutcome.Pending;
        }
        return pending ? this : new Deployment(commit, began, State.DEPLOYED, "", Map.of(), specs, implicitFiles);
    }
}
