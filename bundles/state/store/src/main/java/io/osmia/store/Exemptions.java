package io.osmia.store;

import io.osmia.model.Ownership;
import io.osmia.model.PortList;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Service;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports and services that the cluster's settings exempt from the protections of networks (rule 5.19). */
public final class Exemptions {

    private Exemptions() {}

    /** The published ports for which no firewall of a machine is asked. */
    public static PortList bypassedPorts(View view) {
        return PortList.parse(label(view, NetworkLabels.BYPASS));
    }

    /** Whether the tasks of a service are kept from link-local addresses and from the bridges of engines. */
    public static boolean isConfined(View view, Annotations service) {
        return isOfTeam(view, service) && !unconfined(view).contains(service.getName());
    }

    public static boolean isOfTeam(View view, Annotations service) {
        String stack = Ownership.stack(service);
        return !stack.isEmpty() && !view.find(Table.EXTENSIONS, By.name(Teams.KIND)).isEmpty()
                && Teams.owning(view, stack).isPresent();
    }

    /** The names of services. The caller may change the set. */
    public static SortedSet<String> unconfined(View view) {
        return Stream.of(label(view, NetworkLabels.UNCONFINED).split(",", -1)).map(String::strip)
                .filter(name -> !name.isEmpty()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The published ports that have a number, also the chosen ones. */
    public static PortList portsOf(Service service) {
        PortList ports = new PortList();
        service.getSpec().getEndpoint().getPortsList().forEach(ports::add);
        service.getEndpoint().getPortsList().forEach(ports::add);
        return ports;
    }

    /** Ends the exemptions of a removed service, so that no later one inherits them. */
    public static void end(Tx tx, Service removed) {
        SortedSet<String> unconfined = unconfined(tx);
        PortList bypassed = bypassedPorts(tx);
        unconfined.remove(removed.getSpec().getAnnotations().getName());
        if (!bypassed.isEmpty()) {
            PortList freed = portsOf(removed);
            tx.find(Table.SERVICES, By.ALL).forEach(other -> freed.removeAll(portsOf(other)));
            bypassed.removeAll(freed);
        }
        store(tx, bypassed, unconfined);
    }

    /** Writes nothing if the cluster has these exemptions. */
    public static void store(Tx tx, PortList bypassed, SortedSet<String> unconfined) {
        if (bypassed.ranges().equals(bypassedPorts(tx).ranges()) && unconfined.equals(unconfined(tx))) {
            return;
        }
        for (Cluster stored : tx.find(Table.CLUSTERS, By.ALL)) {
            Cluster.Builder cluster = stored.toBuilder();
            put(cluster, NetworkLabels.BYPASS, bypassed.toString());
            put(cluster, NetworkLabels.UNCONFINED, String.join(",", unconfined));
            tx.update(Table.CLUSTERS, cluster.build());
        }
    }

    private static void put(Cluster.Builder cluster, String key, String value) {
        Annotations.Builder annotations = cluster.getSpecBuilder().getAnnotationsBuilder();
        if (value.isEmpty()) {
            annotations.removeLabels(key);
        } else {
            annotations.putLabels(key, value);
        }
    }

    private static String label(View view, String key) {
        return view.find(Table.CLUSTERS, By.ALL).stream().findFirst()
                .map(cluster -> cluster.getSpec().getAnnotations().getLabelsOrDefault(key, "")).orElse("");
    }
}
