package io.osmia.network.internal.task;

import io.osmia.model.Subnet;
import io.osmia.network.internal.kernel.Interfaces;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.SwitchPort;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The namespace of one task, with an interface for each of its networks. */
public final class TaskNamespace {

    /** Matches an interface whose peer is in the switch of a network; a container may have other interfaces too. */
    private static final Pattern INTERFACE =
            Pattern.compile("(?m)^\\d+: (\\w+)@.* link/ether (\\S+) .*link-netns " + KernelNames.NETWORK + "(\\d+)");

    /** Name of the interface in an attached container, whose engine already uses {@code eth0}. */
    private static final String GUEST = "osm0";

    /** Above the metrics of the engines' default routes, so that the ports which they publish keep working. */
    private static final int METRIC = 1000;

    private final Machine machine;
    private final Interfaces interfaces;
    private final String namespace;
    private final Machine inside;

    public TaskNamespace(Machine machine, Interfaces interfaces, String taskId) {
        this.machine = machine;
        this.interfaces = interfaces;
        this.namespace = KernelNames.task(taskId);
        this.inside = machine.in(namespace);
    }

    /** One interface that the task is to have. */
    public record Link(OverlayNetwork network, NetworkPeer own, String address, int mtu) {}

    /** The link of the default route: the first network that is not internal; the ingress network only when there is no other. */
    public static Optional<Link> defaultLink(List<Link> links) {
        return links.stream()
                .filter(link -> !link.network().getInternal() && (!link.network().getIngress() || links.size() == 1))
                .findFirst();
    }

    /**
     * Creates the task's namespace, or registers the namespace of the process {@code holder} under the task's name.
     *
     * @return whether the namespace is new
     */
    public boolean enter(OptionalLong holder) throws IOException, InterruptedException {
        String pid = Long.toString(holder.orElse(0));
        if (KernelNames.exists(namespace)) {
            if (holder.isEmpty() ? interfaces.canEnter(namespace)
                    : Files.isSameFile(Path.of("/proc", pid, "ns/net"), Path.of(KernelNames.path(namespace)))) {
                return false;
            }
            machine.succeeds("ip", "netns", "del", namespace);
        }
        if (holder.isEmpty()) {
            machine.run("ip", "netns", "add", namespace);
        } else {
            interfaces.attach(namespace, holder.getAsLong());
        }
        return true;
    }

    /** Adds an interface to an attached container, and leaves its default route alone. */
    public void join(Link link) throws IOException, InterruptedException {
        addMissing(GUEST, link);
    }

    /**
     * Gives a container of {@code docker run} exactly these interfaces, beside those of its engine. Each one that is not
     * internal gets a default route, so that another takes over when the container leaves a network.
     *
     * @param bridgeMayReturn whether the engine may need the name eth0 later
     */
    public void keep(List<Link> links, boolean bridgeMayReturn) throws IOException, InterruptedException {
        String present = inside.run("ip", "-o", "link", "show");
        Map<Link, String> names = new HashMap<>();
        for (MatchResult one : INTERFACE.matcher(present).results().toList()) {
            Optional<Link> wanted = links.stream().filter(link -> KernelNames.mac(link.address()).equals(one.group(2))
                    && Integer.toString(link.network().getVni()).equals(one.group(3))).findFirst();
            if (wanted.isPresent()) {
                names.put(wanted.get(), one.group(1));
            } else {
                inside.run("ip", "link", "del", one.group(1));
            }
        }
        boolean bridged = present.lines().anyMatch(line -> line.contains(": eth") && !INTERFACE.matcher(line).find());
        String prefix = bridged || bridgeMayReturn ? KernelNames.INTERFACE : "eth";
        inside.run("ip", "link", "set", "lo", "up");
        for (Link link : links) {
            String name = names.computeIfAbsent(link, _ -> IntStream.iterate(0, i -> i + 1).mapToObj(i -> prefix + i)
                    .filter(free -> !names.containsValue(free)).findFirst().orElseThrow());
            addMissing(name, link);
            if (!link.network().getInternal()) {
                inside.run("ip", "route", "replace", "default", "via", link.own().getAddress(), "metric",
                        Integer.toString(METRIC + Integer.parseInt(name.substring(prefix.length()))));
            }
        }
    }

    /**
     * Adds the interfaces that are missing.
     *
     * @param empty whether the namespace is new
     */
    public void connect(List<Link> links, boolean empty) throws IOException, InterruptedException {
        for (int i = 0; i < links.size(); i++) {
            if (empty || isMissing("eth" + i)) {
                add("eth" + i, links.get(i));
            }
        }
        interfaces.route(namespace, defaultLink(links).map(out -> out.own().getAddress()));
    }

    private void addMissing(String name, Link link) throws IOException, InterruptedException {
        if (isMissing(name)) {
            add(name, link);
        }
    }

    /** An interface is set up last, so one that is up is complete. */
    private boolean isMissing(String name) throws IOException, InterruptedException {
        return !interfaces.isUp(namespace, name);
    }

    private void add(String name, Link link) throws IOException, InterruptedException {
        int bits = Subnet.parse(link.network().getSubnet()).orElseThrow().bits();
        interfaces.add(new SwitchPort(link.network().getVni(), KernelNames.port(link.address()), namespace, name,
                link.address(), bits, link.mtu()));
    }

    /**
     * Removes the interfaces, and the namespace unless a process still uses it. An attached container that keeps
     * running loses the rules too.
     */
    public void remove() throws InterruptedException {
        String present = inside.shows("ip", "-o", "link", "show", "type", "veth");
        for (MatchResult one : INTERFACE.matcher(present).results().toList()) {
            inside.succeeds("ip", "link", "del", one.group(1));
            if (one.group(1).startsWith(KernelNames.INTERFACE)) {
                TaskRulesInstaller.remove(inside);
            }
        }
        machine.succeeds("ip", "netns", "del", namespace);
    }
}
