package io.osmia.shell.internal.machines;

import com.google.gson.JsonParseException;
import io.osmia.client.NodeName;
import io.osmia.model.ClusterName;
import io.osmia.shell.internal.cluster.Clusters;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.node.NodeRoles;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.offline.DoctorFinding;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.KeyRotation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Carries an {@link AdditionPlan} out. Each step can be repeated. */
record Addition(NodeConnection cluster, Machines logins, AdditionPlan plan) {

    /** @param becomesCurrent whether later commands use the new cluster */
    void run(List<Installation> installations, boolean becomesCurrent) {
        Machines.inParallel(installations, installation -> {
            install(installation);
            if (plan.newcomers().contains(installation.machine())) {
                diagnose(installation.machine());
            }
        });
        if (plan.initializes()) {
            initialize(plan.machines().getFirst(), becomesCurrent);
        }
        joinAll(plan.machines().stream().skip(plan.initializes() ? 1 : 0).toList());
        plan.promoted().ifPresent(this::promote);
    }

    private void promote(Node worker) {
        NodeRoles.change(cluster, worker.getId(), NodeRole.MANAGER);
        cluster.out().println(VisibleText.line(NodeName.of(worker) + ": ready as a manager"));
    }

    private void install(Installation installation) {
        if (!installation.text().isEmpty()) {
            logins.report(installation.machine(), "installing " + installation.text());
            installation.run(logins.to(installation.machine()));
        }
    }

    /** The context is saved first, so that a later run knows the machine's state as its own. */
    private void initialize(Machine first, boolean becomesCurrent) {
        String name = cluster.context().orElseThrow();
        List<String> hosts = List.of(first.login().url());
        cluster.contexts().put(new NamedContext(name, hosts, "", "", true));
        if (becomesCurrent) {
            cluster.contexts().use(name);
        }
        logins.report(first, "initializing the cluster");
        logins.to(first).run("join", plan.engineOf(first).name(), "--init");
        label(Map.of(ClusterName.LABEL, name));
        cluster.contexts().put(new NamedContext(name, hosts, "", cluster.contexts().get(name).clusterId(), false));
        logins.report(first, "ready as a manager");
    }

    private void joinAll(List<Machine> machines) {
        JoinTokens tokens = cluster.client().linearizable().clusters().get(Clusters.NAME).getRootCa().getJoinTokens();
        // Raft adds one member at a time.
        machines.stream().filter(plan::isManager).forEach(manager -> join(manager, tokens.getManager()));
        Machines.inParallel(machines.stream().filter(one -> !plan.isManager(one)).toList(),
                worker -> join(worker, tokens.getWorker()));
    }

    private void join(Machine machine, String token) {
        logins.report(machine, "joining");
        logins.to(machine).run(new ByteArrayInputStream(token.getBytes(StandardCharsets.UTF_8)),
                OutputStream.nullOutputStream(), "join", plan.engineOf(machine).name(), "--token-file", "-", "--",
                plan.network().address());
        remember(machine.login());
        logins.report(machine, "ready as a " + plan.role(machine));
    }

    private synchronized void remember(SshTarget login) {
        if (!cluster.sshHosts().isEmpty()) {
            cluster.context().map(cluster.contexts()::get)
                    .ifPresent(context -> cluster.contexts().put(context.withHost(login.url())));
        }
    }

    /** A machine whose firewall keeps the other nodes out does not join: it would look healthy, and its tasks would reach nobody. */
    private void diagnose(Machine machine) {
        List<DoctorFinding> findings;
        try {
            findings = DoctorFinding.parse(logins.to(machine).run("doctor", "--wireguard=" + plan.network().wireGuard(),
                    "--worker=" + !plan.isManager(machine)));
        } catch (JsonParseException e) {
            Warning.print(cluster, machine.name() + ": Osmia returned no doctor report; run 'osmia node doctor' there");
            return;
        }
        List<DoctorFinding> closed =
                findings.stream().filter(one -> one.closedToNodes() && plan.hasSeveralNodes()).toList();
        findings.stream().filter(one -> !one.optional() && !closed.contains(one))
                .forEach(one -> Warning.print(cluster,
                        machine.name() + ": " + one.text() + "; to fix: " + one.remedy()));
        if (!closed.isEmpty()) {
            throw Failure.refused(
                    "the firewall of " + machine.name() + " blocks the other nodes, so no machine has joined. Run "
                            + closed.stream().map(one -> "'" + one.remedy() + "'").collect(Collectors.joining(" and "))
                            + " there, and repeat the command");
        }
    }

    static Map<String, String> labels(NodeConnection cluster) {
        return cluster.client().linearizable().clusters().get(Clusters.NAME).getSpec().getAnnotations().getLabelsMap();
    }

    private void label(Map<String, String> wanted) {
        if (!labels(cluster).entrySet().containsAll(wanted.entrySet())) {
            Clusters.update(cluster, Clusters.NAME, spec -> spec.getAnnotationsBuilder().putAllLabels(wanted),
                    KeyRotation.getDefaultInstance());
        }
    }
}
