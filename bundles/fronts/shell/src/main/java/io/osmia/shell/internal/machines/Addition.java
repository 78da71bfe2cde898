package io.osmia.shell.internal.machines;

import io.osmia.model.ClusterName;
import io.osmia.shell.internal.cluster.Clusters;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.KeyRotation;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Carries an {@link AdditionPlan} out. Each step can be repeated. */
record Addition(NodeConnection cluster, Machines logins, AdditionPlan plan) {

    /** @param becomesCurrent whether later commands use the new cluster */
    void run(List<Installation> installations, boolean becomesCurrent) {
        Machines.inParallel(installations, installation -> {
            install(installation);
            diagnose(installation.machine());
        });
        if (plan.initializes()) {
            initialize(plan.machines().getFirst(), becomesCurrent);
        }
        joinAll(plan.machines().stream().skip(plan.initializes() ? 1 : 0).toList());
    }

    private void install(Installation installation) {
        if (!installation.text().isEmpty()) {
            logins.report(installation.machine(), "installing " + installation.text());
            installation.run();
        }
    }

    /** The context is saved first, so that a later run knows the machine's state as its own. */
    private void initialize(Machine first, boolean becomesCurrent) {
        String name = cluster.context().orElseThrow();
        List<String> hosts = List.of(first.ssh().target().url());
        cluster.contexts().put(new NamedContext(name, hosts, "", "", true));
        if (becomesCurrent) {
            cluster.contexts().use(name);
        }
        logins.report(first, "initializing the cluster");
        first.ssh().run("join", "--init");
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
        machine.ssh().run(new ByteArrayInputStream(token.getBytes(StandardCharsets.UTF_8)),
                OutputStream.nullOutputStream(), "join", "--token-file", "-", "--", plan.network().address());
        remember(machine.ssh().target());
        logins.report(machine, "ready as a " + plan.role(machine));
    }

    private synchronized void remember(SshTarget login) {
        if (!cluster.sshHosts().isEmpty()) {
            cluster.context().map(cluster.contexts()::get)
                    .ifPresent(context -> cluster.contexts().put(context.withHost(login.url())));
        }
    }

    /** Only warns, because the doctor does not know every firewall. Before the first start, it takes each machine for a manager. */
    private void diagnose(Machine machine) {
        machine.ssh().run("doctor", "--wireguard=" + plan.network().wireGuard()).lines()
                .filter(problem -> plan.isManager(machine) || !problem.matches(".*port 424[23]\\b.*"))
                .forEach(problem -> Warning.print(cluster, machine.name() + ": " + problem));
        cluster.err().flush();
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
