package io.osmia.network.internal.firewall;

import io.osmia.model.PortList;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets the input rules of the machine's firewall decide about published ports (rule 5.19). Their packets are forwarded, and never
 * reach the input chain, so a copy of those rules sees them before the translation. Not thread-safe.
 */
public final class PortFilter {

    private static final String TABLE = "inet osm_firewall";
    private static final String REMOVAL = "table %1$s\ndelete table %1$s\n".formatted(TABLE);

    /** The machine and its tasks are no clients from outside. */
    private static final String FRAME = """
            table %s {
              set osm_ports { type inet_proto . inet_service; elements = { %s } }
            %s
              chain c_pre { type filter hook prerouting priority -140;
                iifname { "lo", "%s", %s } accept
                meta nfproto ipv4 ct state new meta l4proto . th dport @osm_ports fib daddr type local goto %s
              }
            }
            """;

    private final Machine machine;
    private final MachineFirewall firewall;
    /** Null while the table of an earlier process may be there. */
    private @Nullable String installed;
    private OptionalInt generation = OptionalInt.empty();

    public PortFilter(Machine machine, MachineFirewall firewall) {
        this.machine = machine;
        this.firewall = firewall;
    }

    /** Also restores the table after a reload of the firewall. */
    public void keep(List<KnownNetwork> networks, List<Port> ports) throws IOException, InterruptedException {
        List<String> filtered = filtered(networks, ports);
        String wanted = filtered.isEmpty() ? "" : firewall.rules().map(rules -> table(filtered, rules)).orElse("");
        if (!wanted.equals(installed) || (!wanted.isEmpty() && !isThere())) {
            machine.run(REMOVAL + wanted, List.of("nft", "-f", "-"));
            installed = wanted;
            generation = machine.rulesGeneration();
        }
    }

    private boolean isThere() throws InterruptedException {
        OptionalInt now = machine.rulesGeneration();
        boolean isThere = (now.isPresent() && now.equals(generation))
                || machine.shows(("nft list chain " + TABLE + " c_pre").split(" ")).contains(InputRules.START);
        generation = isThere ? now : OptionalInt.empty();
        return isThere;
    }

    private static List<String> filtered(List<KnownNetwork> networks, List<Port> ports) {
        Optional<PortList> bypassed = networks.stream().map(network -> network.info().orElseThrow())
                .filter(OverlayNetwork::hasFirewall).findFirst()
                .map(network -> PortList.parse(network.getFirewall().getBypassedPorts()));
        return bypassed.stream()
                .flatMap(exempt -> ports.stream().filter(port -> !exempt.contains(port.protocol(), port.published())))
                .map(Port::key).toList();
    }

    private static String table(List<String> ports, InputRules rules) {
        String bridges =
                MachineFacts.ENGINE_BRIDGES.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", "));
        return FRAME.formatted(TABLE, String.join(", ", ports), rules.declarations(), Gateway.MACHINE_LINK, bridges,
                InputRules.START);
    }

    public void remove() throws IOException, InterruptedException {
        keep(List.of(), List.of());
    }
}
