package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The stored attempts of all services, read once. Only the controller writes them. */
final class Attempts {

    private final Records<Attempt> records;
    private final Map<String, Attempt> byService = new HashMap<>();

    Attempts(OsmiaClient client) {
        records = new Records<>(client, "images.update", Attempt.class, false);
        records.all().forEach(attempt -> byService.put(attempt.serviceId(), attempt));
    }

    Attempt of(Service service) {
        return byService.getOrDefault(service.getId(), Attempt.none(service.getId()));
    }

    void put(Attempt attempt) {
        if (byService.isEmpty()) {
            records.register("automatic updates of images");
        }
        if (!attempt.equals(byService.get(attempt.serviceId()))) {
            records.put(attempt.serviceId(), attempt);
            byService.put(attempt.serviceId(), attempt);
        }
    }

    void keepOnly(List<Service> services) {
        Set<String> obsolete = new HashSet<>(byService.keySet());
        services.forEach(service -> obsolete.remove(service.getId()));
        obsolete.forEach(records::remove);
        byService.keySet().removeAll(obsolete);
    }

    /** The present time for {@link Attempt#began}. It differs from that of all other attempts, since it names a deployment. */
    long uniqueTime(Instant now) {
        Set<Long> taken = byService.values().stream().map(Attempt::began).collect(Collectors.toSet());
        long time = now.toEpochMilli();
        while (taken.contains(time)) {
            time++;
        }
        return time;
    }
}
