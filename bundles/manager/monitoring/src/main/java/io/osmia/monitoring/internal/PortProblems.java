package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.PortList;
import io.osmia.settings.NodeFirewalls;
import io.osmia.store.By;
import io.osmia.store.Exemptions;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the published ports that no client can reach, or only past the firewalls (rule 5.19). */
final class PortProblems {

    /** Problem: the firewalls of all nodes block a published port. */
    private static final String PORT_CLOSED = "port-closed";

    /** Problem: a published port that all firewalls block is open on a machine without one. */
    private static final String FIREWALL_MISSING = "firewall-missing";

    private static final int MOST_NAMES = 5;

    private PortProblems() {}

    static List<Problem> find(View view) {
        NodeFirewalls firewalls = new NodeFirewalls(view.find(Table.NODES, By.ALL));
        if (!firewalls.any()) {
            return List.of();
        }
        PortList bypassed = Exemptions.bypassedPorts(view);
        List<Problem> problems = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            PortList closed = firewalls.refused(service, bypassed);
            if (closed.isEmpty()) {
                continue;
            }
            if (!firewalls.withoutFirewall().isEmpty()) {
                problems.add(Problem
                        .warning(FIREWALL_MISSING, "service", service.getId(),
                                service.getSpec().getAnnotations().getName(),
                                "Its port " + closed + " is closed on the machines with a firewall, and open on "
                                        + firewalls.withoutFirewall().stream().limit(MOST_NAMES)
                                                .collect(Collectors.joining(", "))
                                        + ".")
                        .next("If the port is private, turn on ufw or firewalld there too. Otherwise run this command on the other machines.",
                                firewalls.rules(closed)));
            } else {
                problems.add(Problem
                        .warning(PORT_CLOSED, "service", service.getId(), service.getSpec().getAnnotations().getName(),
                                "The firewalls of all nodes block the service's port " + closed + ".")
                        .next("If the port is private, publish it on 127.0.0.1 or not at all. Otherwise run this command on each machine.",
                                firewalls.rules(closed)));
            }
        }
        return problems;
    }
}
