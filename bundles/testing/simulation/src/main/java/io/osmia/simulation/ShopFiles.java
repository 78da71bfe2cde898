package io.osmia.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The uploads of the {@link ShopStack}, which two web servers and a worker share, and its cache. It sees only the machines. */
final class ShopFiles {

    private static final String UPLOADS = "uploads";

    private final SimulatedCluster cluster;
    private final ShopWorkloads workloads;
    private final Set<String> confirmed = new TreeSet<>();
    private Duration withoutCache = Duration.ZERO;

    ShopFiles(SimulatedCluster cluster, ShopWorkloads workloads) {
        this.cluster = cluster;
        this.workloads = workloads;
    }

    /** Any web server takes an upload, and each user of the folder has to see all of them. */
    void upload() {
        List<ShopWorkloads.Workload> servers = workloads.of("gallery");
        if (!servers.isEmpty()) {
            String name = "upload " + confirmed.size();
            cluster.chance().of(servers).process().disk().volume(UPLOADS).add(name);
            confirmed.add(name);
        }
        for (ShopWorkloads.Workload user : Stream.concat(servers.stream(), workloads.of("thumbnails").stream())
                .toList()) {
            Rules.require(user.process().disk().volume(UPLOADS).containsAll(confirmed),
                    "no confirmed upload is missing",
                    user.service() + " on " + user.machine());
        }
    }

    /** Call it after each period of this length. */
    void checkCache(Duration period) {
        List<ShopWorkloads.Workload> caches = workloads.of("cache");
        caches.forEach(cache -> cache.process().disk().volume("pages").add("page"));
        withoutCache = caches.isEmpty() ? withoutCache.plus(period) : Duration.ZERO;
        Rules.require(withoutCache.compareTo(YearCalendar.FAILOVER) <= 0, "a cache delays no failover", withoutCache);
    }

    /** Call it when all faults have been over for long. */
    void requireAllRun() {
        Rules.require(workloads.of("gallery").size() == 2 && workloads.of("thumbnails").size() == 1,
                "the users of the uploads return", "");
    }
}
