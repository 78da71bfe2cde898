package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A folder that two web servers and a worker share, with a client that uploads a file each second. The stack also has a cache. */
final class Uploads {

    private static final String LOG = "uploads.log";

    private final Site site;
    private final Machine manager;

    Uploads(Site site, List<Machine> machines) throws IOException, InterruptedException {
        this.site = site;
        this.manager = machines.getFirst();
        manager.sh("osmia stack deploy -c /media/uploads.yml uploads");
        site.start(LOG, "n=0; while sleep 1; do n=$((n + 1)); echo $n | curl -fs -m 5 --noproxy '*' -H Expect: -T -"
                + " http://203.0.113.$((n % 3 + 1)):8088/$n && echo $n; done");
    }

    /** Returns the number of confirmed uploads. */
    int assertNoneIsMissing() throws IOException, InterruptedException {
        int earlier = site.lines(LOG).size();
        Site.await("a new upload", () -> assertThat(site.lines(LOG)).hasSizeGreaterThan(earlier));
        List<String> confirmed = site.lines(LOG);
        for (String slot : List.of("web.1", "web.2", "worker.1")) {
            assertThat(manager.sh("osmia task exec uploads_" + slot + " ls /uploads").lines()).as(slot)
                    .containsAll(confirmed);
        }
        return confirmed.size();
    }

    /** The cache leaves a machine that is off, without its files. */
    void awaitCache(List<Machine> working) {
        Site.await("the cache on another machine", Duration.ofMinutes(2), () -> {
            long containers = 0;
            for (Machine machine : working) {
                containers +=
                        machine.sh("docker ps -q -f label=com.docker.swarm.service.name=uploads_cache").lines().count();
            }
            assertThat(containers).isEqualTo(1);
        });
    }
}
