package io.osmia.shell.internal.machines;

import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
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
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The decisions of {@code node add}. Making them changes nothing.
 *
 * @param machines if it initializes a cluster, the first one does that
 * @param members the nodes that the cluster has
 */
record AdditionPlan(List<Machine> machines, boolean initializes, List<Node> members, JoinNetwork network) {

    private static final int MANAGERS = 3;

    static AdditionPlan of(NodeConnection cluster, Machines logins, List<Machine> listed) {
        Optional<NamedContext> saved = cluster.context().filter(cluster.contexts()::has).map(cluster.contexts()::get);
        boolean isNew = cluster.context().isPresent() && saved.map(NamedContext::initializing).orElse(true);
        AdditionPlan plan = isNew ? forNewCluster(listed, saved.map(NamedContext::hosts).orElse(List.of()))
                : forCluster(cluster, logins, listed);
        plan.requireOwnNames();
        return plan;
    }

    /** @param begunOn the host on which an interrupted run has begun to initialize the cluster */
    private static AdditionPlan forNewCluster(List<Machine> listed, List<String> begunOn) {
        Predicate<Machine> hasBegun = machine -> begunOn.contains(machine.ssh().target().url());
        List<Machine> ordered = listed.stream().sorted(Comparator.comparing(hasBegun.negate()::test)).toList();
        ordered.stream().filter(hasBegun.negate()).forEach(machine -> requireNoStranger(machine, List.of()));
        return new AdditionPlan(ordered, true, List.of(),
                new JoinNetwork(JoinNetwork.between(ordered.getFirst(), ordered.subList(1, ordered.size())), true));
    }

    private static AdditionPlan forCluster(NodeConnection cluster, Machines logins, List<Machine> listed) {
        List<Node> members = cluster.client().linearizable().nodes().list();
        listed.forEach(machine -> requireNoStranger(machine, members));
        boolean wireGuard = Addition.labels(cluster).getOrDefault(NetworkLabels.WIREGUARD, "").equals("true");
        JoinNetwork network = new JoinNetwork(leader(members).getManagerStatus().getAddr(), wireGuard);
        // A single node has no network to others yet, and may advertise its public address.
        Optional<SshTarget> only = SshConnector.machineOf(cluster).filter(_ -> members.size() == 1);
        if (only.isPresent()) {
            network = new JoinNetwork(JoinNetwork.between(logins.survey(only.get()),
                    listed.stream().filter(one -> one.identity().isEmpty()).toList()), wireGuard);
        }
        return new AdditionPlan(listed, false, members, network);
    }

    static Node leader(List<Node> nodes) {
        return nodes.stream().filter(node -> node.getManagerStatus().getLeader()).findFirst()
                .orElseThrow(() -> Failure.refused("the cluster has no leader; see 'osmia status'"));
    }

    private static void requireNoStranger(Machine machine, List<Node> members) {
        machine.identity().filter(own -> members.stream().noneMatch(node -> node.getId().equals(own.nodeId())))
                .ifPresent(own -> {
                    throw machine.refusal("has the state of node " + own.nodeId() + " of the cluster " + own.clusterId()
                            + ", which is no member of this one. To use that cluster, run 'osmia context set NAME "
                            + machine.ssh().target().url()
                            + "'. To delete the state, run 'osmia node leave --force' there");
                });
    }

    /** This also finds a machine that is listed under two logins. */
    private void requireOwnNames() {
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
                new JoinNetwork(address.toString(), network.wireGuard()));
    }

    List<Machine> newcomers() {
        return machines.stream().filter(machine -> initializes || machine.identity().isEmpty()).toList();
    }

    boolean isManager(Machine machine) {
        long present = members.stream().filter(node -> node.getSpec().getDesiredRole() == NodeRole.MANAGER).count();
        return machine.identity().map(NodeCertificate::manager)
                .orElse(present + newcomers().indexOf(machine) < MANAGERS);
    }

    String role(Machine machine) {
        return isManager(machine) ? "manager" : "worker";
    }

    /** In the order of the machines. */
    List<Installation> installations(List<Path> files) {
        return machines.stream().map(machine -> Installation.forNode(machine, files, network.wireGuard())).toList();
    }

    void print(NodeConnection cluster, List<Installation> installations) {
        TextTable table = new TextTable("Login", "Node", "System", "Role", "Step", "Installs");
        for (Installation installation : installations) {
            Machine machine = installation.machine();
            String step = newcomers().contains(machine) ? "joins" : "has joined";
            table.row(machine.ssh().target().toString(), machine.name(), machine.system(), role(machine),
                    initializes && machine.equals(machines.getFirst()) ? "initializes" : step, installation.text());
        }
        table.print(cluster.out());
        String name = cluster.remoteName().orElse("of this machine");
        Words.print(cluster.out(), "",
                (initializes ? "The cluster " + name + " is new." : "The cluster " + name + " keeps its settings.")
                        + (newcomers().size() > (initializes ? 1 : 0) ? " " + VisibleText.line(network.text()) : ""));
    }
}
