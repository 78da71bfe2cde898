package io.osmia.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The application of the simulated year, with the settings that the guides for production recommend, and with default times. */
final class ShopStack {
    static final List<String> MACHINES = List.of("a", "b", "c", "d");

    /** Each line is a name and words of {@link Settings}. */
    static final List<String> SERVICES = List.of(
            "db probed local-volume=data volume-policy=stay backup=@daily memory=2g",
            "pg probed replicas=3 max-per-node=1 max-unavailable=1 local-volume=pg-{{.Task.Slot}} volume-policy=stay backup=@daily memory=2g",
            "migrate completions=1 restart=on-failure attempts=2 depends-on=db",
            "web probed replicas=3 autoscale=min=2,max=8,cpu=70% order=start-first on-failure=rollback depends-on=migrate memory=1g",
            "worker probed replicas=2 order=start-first memory=1g",
            "mail",
            "batch completions=3 every=24h priority=-10 memory=4g");

    private ShopStack() {}

    static void create(SimulatedCluster cluster, Users users) {
        for (String name : MACHINES) {
            cluster.machine(name).describe(machine -> Settings.set(machine, List.of("memory=8g")));
            users.join(name);
        }
        cluster.run(Duration.ofSeconds(3));
        for (String line : SERVICES) {
            String[] words = (line + " stack=shop image=good-0").split(" ");
            users.create(words[0], Arrays.copyOfRange(words, 1, words.length));
        }
    }
}
