package io.osmia.shell.internal.machines;

import io.osmia.client.NodeName;
import io.osmia.model.NodeSoftware;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.machines.SystemPackages.Engine;
import io.osmia.shell.internal.ssh.NodeCertificate;
import io.osmia.shell.internal.ssh.SshConnector;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.HostPort;
import io.osmia.text.VisibleText;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@code node add}. They are functions of the surveyed facts, which {@link #of} collects.
 *
 * @param machines if it initializes a cluster, the first one does that
 * @param members the nodes that the cluster has
 * @param engine the one that the user has chosen; null for that of each machine
 */
record AdditionPlan(List<Machine> machines, boolean initializes, List<Node> members, JoinNetwork network,
        @Nullable Engine engine) {

    private static final int MANAGERS = 3;

    static AdditionPlan of(NodeConnection cluster, Machines logins, List<Machine> listed) {
        Optional<NamedContext> saved = cluster.context().filter(cluster.contexts()::has).map(cluster.contexts()::get);
        boolean isNew = cluster.context().isPresent() && saved.map(NamedContext::initializing).orElse(true);
        AdditionPlan plan = isNew ? forNewCluster(logins, listed, saved.map(NamedContext::hosts).orElse(List.of()))
                : forCluster(cluster, logins, listed);
        plan.requireOwnNames();
        return plan;
    }

    /** @param begunOn the host on which an interrupted run has begun to initialize the cluster */
    private static AdditionPlan forNewCluster(Machines logins, List<Machine> listed, List<String> begunOn) {
        Predicate<Machine> hasBegun = machine -> begunOn.contains(machine.login().url());
        List<Machine> ordered = listed.stream().sorted(Comparator.comparing(hasBegun.negate()::test)).toList();
        ordered.stream().filter(hasBegun.negate()).forEach(machine -> requireNoStranger(machine, List.of()));
        return new AdditionPlan(ordered, true, List.of(),
                new JoinNetwork(JoinNetwork.between(logins, ordered.getFirst(), ordered.subList(1, ordered.size())),
                        true),
                null);
    }

    private static AdditionPlan forCluster(NodeConnection cluster, Machines logins, List<Machine> listed) {
        List<Node> members = cluster.client().linearizable().nodes().list();
        listed.forEach(machine -> requireNoStranger(machine, members));
        boolean wireGuard = Addition.labels(cluster).getOrDefault(NetworkLabels.WIREGUARD, "").equals("true");
        JoinNetwork network = new JoinNetwork(leader(members).getManagerStatus().getAddr(), wireGuard);
        // A single node has no network to others yet, and may advertise its public address.
        Optional<SshTarget> only = SshConnector.machineOf(cluster).filter(_ -> members.size() == 1);
        if (only.isPresent()) {
            network = new JoinNetwork(JoinNetwork.between(logins, logins.survey(only.get()),
                    listed.stream().filter(one -> one.identity().isEmpty()).toList()), wireGuard);
        }
        return new AdditionPlan(listed, false, members, network, null);
    }

    static Node leader(List<Node> nodes) {
        return nodes.stream().filter(node -> node.getManagerStatus().getLeader()).findFirst()
                .orElseThrow(() -> Failure.refused("the cluster has no leader; see 'osmia status'"));
    }

    private static void requireNoStranger(Machine machine, List<Node> members) {
        machine.identity().filter(own -> members.stream().noneMatch(node -> node.getId().equals(own.nodeId())))
                .ifPresent(own -> {
                    throw machine.refusal("has the state of node " + own.nodeId() + " of the cluster " + own.clusterId()
                            + ", which is not a member of this one. To use that cluster, run 'osmia context set NAME "
                            + machine.login().url()
                            + "'. To delete the state, run 'osmia node leave --force' there");
                });
    }

    /** This also finds a machine that is listed under two logins. */
    void requireOwnNames() {
        Set<String> names =
                new HashSet<>(members.stream().filter(node -> node.getStatus().getState() != NodeStatus.State.DOWN)
                        .map(NodeName::of).toList());
        for (Machine machine : newcomers()) {
            if (!names.add(machine.name())) {
                throw machine.refusal("has the host name " + machine.name()
                        + ", as another node has; run 'hostnamectl set-hostname NAME' there");
            }
        }
    }

    AdditionPlan joiningAt(HostPort address) {
        return new AdditionPlan(machines, initializes, members,
                new JoinNetwork(address.toString(), network.wireGuard()), engine);
    }

    AdditionPlan using(Engine chosen) {
        return new AdditionPlan(machines, initializes, members, network, chosen);
    }

    /** A machine that has joined keeps its engine. */
    Engine engineOf(Machine machine) {
        return new SystemPackages(machine)
                .engine(Optional.ofNullable(engine).filter(_ -> machine.identity().isEmpty()));
    }

    List<Machine> newcomers() {
        return machines.stream().filter(machine -> initializes || machine.identity().isEmpty()).toList();
    }

    private long presentManagers() {
        return members.stream().filter(node -> node.getSpec().getDesiredRole() == NodeRole.MANAGER).count();
    }

    /** Two managers are less safe than one, since either can take the quorum along. So the second comes with the third. */
    boolean isManager(Machine machine) {
        boolean getsThree = presentManagers() + newcomers().size() + promoted().stream().count() >= MANAGERS;
        return machine.identity().filter(_ -> !newcomers().contains(machine)).map(NodeCertificate::manager)
                .orElse(presentManagers() + newcomers().indexOf(machine) < (getsThree ? MANAGERS : 1));
    }

    /** The worker of a cluster of two, when the third machine joins; also if an interrupted run has added that already. */
    Optional<Node> promoted() {
        if (members.size() + newcomers().size() != MANAGERS || presentManagers() + newcomers().size() != MANAGERS - 1) {
            return Optional.empty();
        }
        return members.stream()
                .filter(node -> node.getSpec().getDesiredRole() == NodeRole.WORKER && NodeSoftware.isOsmia(node)
                        && node.getStatus().getState() == NodeStatus.State.READY)
                .findFirst();
    }

    private boolean isPromoted(Machine machine) {
        return promoted().filter(node -> is(machine, node)).isPresent();
    }

    private static boolean is(Machine machine, Node node) {
        return machine.identity().filter(own -> own.nodeId().equals(node.getId())).isPresent();
    }

    String role(Machine machine) {
        return isManager(machine) || isPromoted(machine) ? "manager" : "worker";
    }

    /** Whether the machine has to admit other nodes. */
    boolean hasSeveralNodes() {
        return members.size() + newcomers().size() > 1;
    }

    /** In the order of the machines. */
    List<Installation> installations(List<PackageFile> files) {
        return machines.stream()
                .map(machine -> Installation.forNode(machine, files, engineOf(machine), network.wireGuard())).toList();
    }

    void print(NodeConnection cluster, List<Installation> installations) {
        TextTable table = new TextTable("Login", "Node", "System", "Role", "Step", "Installs");
        for (Installation installation : installations) {
            Machine machine = installation.machine();
            String step = newcomers().contains(machine) ? "joins" : isPromoted(machine) ? "is promoted" : "has joined";
            table.row(machine.login().toString(), machine.name(), machine.system(), role(machine),
                    initializes && machine.equals(machines.getFirst()) ? "initializes" : step, installation.text());
        }
        promoted().filter(node -> machines.stream().noneMatch(machine -> is(machine, node)))
                .ifPresent(node -> table.row("", NodeName.of(node), "", "manager", "is promoted", ""));
        table.print(cluster.out());
        String name = cluster.remoteName().orElse("of this machine");
        Words.print(cluster.out(), "",
                (initializes ? "The cluster " + name + " is new." : "The cluster " + name + " keeps its settings.")
                        + (newcomers().size() > (initializes ? 1 : 0) ? " " + VisibleText.line(network.text()) : "")
                        + (members.size() + newcomers().size() == 2
                                ? " Two machines get one manager; with a third, all become managers."
                                : ""));
        newcomers().forEach(
                machine -> new SystemPackages(machine).lackOfRestic().ifPresent(lack -> Warning.print(cluster, lack)));
    }
}
