package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Watches one event: while requests of clients fail, {@code osmia status} has to name the machine that is at fault. */
final class StatusOracle {

    private final GuideCluster cluster;
    private final List<Machine> atFault;
    private final CountDownLatch end = new CountDownLatch(1);
    private final FutureTask<Duration> watch = new FutureTask<>(this::watch);

    /** @param atFault a problem has to name one of them */
    StatusOracle(GuideCluster cluster, List<Machine> atFault) {
        this.cluster = cluster;
        this.atFault = atFault;
        Thread.ofPlatform().daemon().name("status-oracle").start(watch);
    }

    /** Returns the longest time for which requests have failed without a name; throws if that has exceeded the patience. */
    Duration finish() throws Exception {
        end.countDown();
        return watch.get(2, TimeUnit.MINUTES);
    }

    private Duration watch() throws IOException, InterruptedException {
        Outage outage = new Outage(atFault.stream().flatMap(Machine::names).toList());
        long known = 0;
        while (!end.await(5, TimeUnit.SECONDS)) {
            long failed = cluster.clients.failures();
            if (failed == known) {
                outage.noFailure(Instant.now());
                continue;
            }
            known = failed;
            Instant asked = Instant.now();
            String status = status();
            outage.failure(asked, status);
            assertThat(outage.longestUnexplained())
                    .as("requests fail at %s, and status does not name %s:%n%s%n", asked, atFault, status)
                    .isLessThanOrEqualTo(Outage.PATIENCE);
        }
        return outage.longestUnexplained();
    }

    /** Asks only sound machines if there are any: a command on a frozen disk cannot be ended. */
    private String status() throws IOException, InterruptedException {
        List<Machine> sound = cluster.machines.stream().filter(machine -> !atFault.contains(machine)).toList();
        for (Machine machine : sound.isEmpty() ? atFault : sound) {
            try {
                return machine.sh("timeout 20 osmia status | grep .");
            } catch (AssertionError noAnswer) {
                // The machine is off, or its node is not running.
            }
        }
        return "no manager answers";
    }
}
