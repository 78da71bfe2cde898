package io.osmia.importer;

import io.osmia.importer.Finding.Outcome;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.StoreSnapshot;
import io.osmia.wire.swarmkit.Volume;
import java.util.ArrayList;
import java.util.List;

/** Reports the parts of a swarm that are never imported, with the command that recreates each. */
final class Leftovers {

    private static final String DEFAULT_POOL = "10.0.0.0/8";

    private Leftovers() {}

    static List<Finding> of(StoreSnapshot swarm, StoreSnapshot cluster) {
        List<Finding> findings = new ArrayList<>(settings(swarm.getClusters(0), cluster.getClusters(0)));
        swarm.getVolumesList().stream()
                .filter(volume -> !volume.getPendingDelete())
                .forEach(volume -> findings.add(volume(volume, cluster.getVolumesList())));
        swarm.getExtensionsList().forEach(extension -> findings.add(new Finding("extension",
                extension.getAnnotations().getName(), Outcome.SKIPPED,
                "extensions and their resources are not imported")));
        return findings;
    }

    /** Only the settings that change the imported networks and services are compared. */
    private static List<Finding> settings(Cluster swarm, Cluster cluster) {
        List<Finding> findings = new ArrayList<>();
        String pool = String.join(",", swarm.getDefaultAddressPoolList());
        if (!pool.isEmpty() && !pool.equals(DEFAULT_POOL)
                && !cluster.getSpec().getAnnotations().containsLabels(NetworkLabels.POOL)) {
            findings.add(setting("default-addr-pool", pool));
        }
        Driver logDriver = swarm.getSpec().getTaskDefaults().getLogDriver();
        if (!logDriver.getName().isEmpty() && !cluster.getSpec().getTaskDefaults().hasLogDriver()) {
            findings.add(setting("log-driver", logDriver.getName()));
        }
        return findings;
    }

    private static Finding setting(String flag, String value) {
        return new Finding("setting", flag, Outcome.SKIPPED,
                "to keep it, first run 'osmia cluster update --" + flag + " " + value + "'");
    }

    /** Two clusters that attach the same storage may destroy its data, so the user decides when a volume moves. */
    private static Finding volume(Volume volume, List<Volume> existing) {
        String name = volume.getSpec().getAnnotations().getName();
        return existing.stream().anyMatch(other -> other.getSpec().getAnnotations().getName().equals(name))
                ? new Finding("volume", name, Outcome.UNCHANGED, "")
                : new Finding("volume", name, Outcome.REFUSED,
                        "when the swarm has released it, run 'osmia volume create"
                                + " --driver " + volume.getSpec().getDriver().getName() + " --adopt " + name + " "
                                + name
                                + "' with its other options; its tasks wait until then");
    }
}
