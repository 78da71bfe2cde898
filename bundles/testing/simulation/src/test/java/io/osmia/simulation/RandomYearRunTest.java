package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RandomYearRunTest {
    /** The beginnings of the labels that the year lacks, by the reason. */
    private static final Map<String, List<String>> EXCUSED = Map.of(
            "the year has default times and the default strategy",
            List.of("update.deadline", "update.observe", "update.unready", "min-start-period", "schedule.", "strategy",
                    "on-node-lost",
                    "auto-update.", "min-running", "depends-on.started"),
            "it needs a person's command; other runs have it",
            List.of("update.canary", "update.order", "update.promote-after", "update.keep-old", "promote", "stack.",
                    "volumes."),
            "it acts on a node, in an engine or in the network, which are not simulated",
            List.of("devices", "privileged", "shm-size", "pid", "ipc", "selinux-relabel", "docker-", "port-",
                    "list-starting-tasks", "probe-period", "reverse-name",
                    "stop-delay", "role.", "route."),
            "the data have to be safe without it", List.of("volumes", "max-unavailable", "exclusive-roles"),
            "it needs restic, Prometheus or a provider of secrets",
            List.of("backup.", "autoscale.query", "on-secret-renewal"));

    @Test
    void clientsAreServedUnlessAFaultExplainsIt() {
        Seeds.check(2, RandomYearRun::new);
    }

    @Test
    void eachLabelOfServicesIsUsedOrExcused() {
        List<ServiceSpec> specs = ShopStack.specs(ShopCommit.first(false));
        List<String> excused = EXCUSED.values().stream().flatMap(List::stream).map("osmia."::concat).toList();

        assertThat(ServiceSettings.TABLE.settings()).filteredOn(setting -> specs.stream().noneMatch(setting::isSet))
                .map(Setting::key)
                .as("labels that ShopStack lacks").allMatch(key -> excused.stream().anyMatch(key::startsWith));
    }
}
