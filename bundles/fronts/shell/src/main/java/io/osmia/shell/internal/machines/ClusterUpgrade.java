package io.osmia.shell.internal.machines;

import io.osmia.client.NodeName;
import io.osmia.client.reboots.Reboots;
import io.osmia.model.BackupFile;
import io.osmia.model.FeatureLevel;
import io.osmia.model.NodeSoftware;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.shell.process.ExitCode;
import io.osmia.wire.swarmkit.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "upgrade", description = "Install a newer Osmia on one machine after the other, over SSH. Tasks keep running.", footer = {
    "",
    "The context, or --host, has to list each machine as ssh://USER@MACHINE. After a failure or Ctrl-C, repeat the command."})
final class ClusterUpgrade extends SessionCommand {

    private static final Duration LONGEST_RETURN = Duration.ofMinutes(3);
    /** A node's first problems show within this time. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The Debian package, or the archive; both if the machines differ.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private final Consent consent = new Consent();

    ClusterUpgrade(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<PackageFile> packages = Installation.checked(files);
        try (Machines logins = new Machines(session)) {
            Map<String, Machine> byNode = survey(logins);
            ManagerCommands cluster =
                    new ManagerCommands(byNode.values().stream().filter(one -> one.identity().orElseThrow().manager())
                            .findFirst().map(logins::to)
                            .orElseThrow(() -> Failure.unreachable("no manager can be reached over SSH; check that"
                                    + " the managers are up and listed in --host or the context")));
            List<Node> nodes = cluster.nodes();
            requireOneStep(nodes);
            RoundRisks.requireAllPresent(nodes);
            Map<String, Installation> left = plan(nodes, byNode, packages);
            RoundRisks.warnOfManagers(session, nodes, cluster.cluster());
            if (consent.isPlanOnly()) {
                exitWith(left.values().stream().allMatch(one -> one.text().isEmpty()) ? ExitCode.DONE
                        : ExitCode.WOULD_CHANGE);
                return;
            }
            consent.ask(session);
            Optional<Instant> begun = left.values().stream()
                    .flatMap(one -> Installation.installed(one.machine(), packages).stream())
                    .min(Comparator.naturalOrder());
            UpgradeGuard guard = UpgradeGuard.of(cluster.criticalProblems(),
                    begun.filter(_ -> left.values().stream().anyMatch(one -> one.file() != null)));
            objection(cluster, guard).ifPresent(problem -> {
                throw stop("has not continued", problem);
            });
            if (begun.isEmpty()) {
                backUp(cluster, nodes, logins, byNode);
            }
            upgrade(cluster, logins, left, guard);
        }
    }

    /** Node by node, the upgraded leader would refuse the nodes that are not upgraded yet (rule 8.9.4). */
    static void requireOneStep(List<Node> nodes) {
        for (Node node : nodes) {
            if (NodeSoftware.isOsmia(node) && FeatureLevel.of(node) < FeatureLevel.CURRENT - 1) {
                throw Failure.refused("node " + NodeName.of(node) + " runs Osmia " + NodeSoftware.version(node)
                        + ", and an upgrade to " + FeatureLevel.RELEASE + " without downtime starts from "
                        + FeatureLevel.PREVIOUS_RELEASE
                        + "; nothing was installed. Upgrade one release at a time, each with"
                        + " its own command, or stop Osmia on all nodes, install " + FeatureLevel.RELEASE
                        + " on all, and start them again");
            }
        }
    }

    /** A context may still list a machine whose node was removed, so only a node without a login is an error. */
    private Map<String, Machine> survey(Machines logins) {
        if (session.sshHosts().isEmpty()) {
            throw Failure.usage(
                    "an upgrade needs a login on each machine; give --host ssh://root@n1,ssh://root@n2, or save them"
                            + " with 'osmia context set'");
        }
        Map<String, Machine> byNode = new LinkedHashMap<>();
        for (SshTarget target : session.sshHosts().stream().map(SshTarget::parse).toList()) {
            try {
                Machine machine = logins.survey(target);
                machine.identity().ifPresent(own -> {
                    session.context().map(session.contexts()::get)
                            .ifPresent(context -> context.requireCluster(target, own.clusterId()));
                    byNode.put(own.nodeId(), machine);
                });
            } catch (Failure e) {
                Warning.print(session, e.getMessage());
            }
        }
        if (byNode.values().stream().map(one -> one.identity().orElseThrow().clusterId()).distinct().count() > 1) {
            throw Failure
                    .refused("these machines belong to several clusters; list those of one with 'osmia context set'");
        }
        return byNode;
    }

    /** Prints the plan, and returns it by the ids of nodes. */
    private Map<String, Installation> plan(List<Node> nodes, Map<String, Machine> byNode, List<PackageFile> packages) {
        Map<String, Installation> plan = new HashMap<>();
        TextTable table = new TextTable("Node", "Login", "Version", "Installs");
        for (Node node : nodes.stream().filter(NodeSoftware::isOsmia).sorted(Reboots.LEADER_LAST).toList()) {
            Machine machine = byNode.get(node.getId());
            if (machine == null) {
                throw Failure.refused(
                        "there is no SSH login for node " + NodeName.of(node)
                                + "; list all machines with 'osmia context set'");
            }
            Installation installation = Installation.forUpgrade(machine, packages);
            plan.put(node.getId(), installation);
            table.row(NodeName.of(node), machine.login().toString(), NodeSoftware.version(node),
                    installation.text());
        }
        table.print(session.out());
        session.out().println("No task restarts, and no service will be down.");
        return plan;
    }

    /** A repeated command keeps the first backup, since the former release cannot open a later one. */
    private void backUp(ManagerCommands cluster, List<Node> nodes, Machines logins, Map<String, Machine> byNode) {
        if (nodes.stream().filter(NodeSoftware::isOsmia).map(NodeSoftware::version).distinct().count() > 1) {
            return;
        }
        Map<String, String> files = cluster.backUp();
        if (files.isEmpty()) {
            Warning.print(session, "no backup is made before the upgrade, so you cannot downgrade from one: a"
                    + " manager runs without the optional bundle 'backups'");
            return;
        }
        String name = BackupFile.BEFORE_UPGRADE + NodeSoftware.version(AdditionPlan.leader(nodes)) + ".age";
        files.forEach((id, file) -> logins.to(Objects.requireNonNull(byNode.get(id))).run("keep-backup", file, name));
        Words.print(session.out(), "", "The managers keep the encrypted backup " + name
                + " in addition to their scheduled ones. It is the only way to downgrade.");
    }

    private void upgrade(ManagerCommands cluster, Machines logins, Map<String, Installation> left, UpgradeGuard guard) {
        while (!left.isEmpty()) {
            // The leader may have changed.
            String id = cluster.nodes().stream().sorted(Reboots.LEADER_LAST).map(Node::getId)
                    .filter(left::containsKey).findFirst()
                    .orElseThrow(() -> Failure.refused("a node was removed in the meantime; repeat the command"));
            Installation next = Objects.requireNonNull(left.remove(id));
            if (!next.text().isEmpty()) {
                logins.report(next.machine(), "installing " + next.text());
                next.run(logins.to(next.machine()));
            }
            logins.to(next.machine()).run("osmia", "node", "join", "--timeout", "10m");
            awaitHealth(cluster, guard, next.machine());
            logins.report(next.machine(), next.file() != null ? "upgraded" : "already up to date");
        }
    }

    private void awaitHealth(ManagerCommands cluster, UpgradeGuard guard, Machine last) {
        Instant end = session.now().plus(LONGEST_RETURN);
        while (true) {
            session.surroundings().pause().accept(PAUSE);
            Optional<String> problem = objection(cluster, guard);
            if (problem.isEmpty()) {
                return;
            }
            if (session.now().isAfter(end)) {
                throw stop("has stopped after " + last.name(), problem.get());
            }
        }
    }

    private static Failure stop(String what, String problem) {
        return Failure.refused(
                "the upgrade " + what + " (" + problem + "); see 'osmia status'. Fix the problem, or acknowledge"
                        + " it with 'osmia problem ack', then run the command again");
    }

    private static Optional<String> objection(ManagerCommands cluster, UpgradeGuard guard) {
        try {
            return Reboots.absence(cluster.nodes()).or(() -> guard.objection(cluster.criticalProblems()));
        } catch (Failure duringAnElection) {
            return Optional.of(duringAnElection.getMessage());
        }
    }
}
