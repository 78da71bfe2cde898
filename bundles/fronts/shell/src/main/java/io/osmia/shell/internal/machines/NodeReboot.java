package io.osmia.shell.internal.machines;

import io.osmia.client.NodeName;
import io.osmia.client.reboots.Reboots;
import io.osmia.shell.internal.cluster.Clusters;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.osmia.RebootRound;
import io.osmia.wire.osmia.RebootRound.Step;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "reboot", description = "Drain, reboot and restore machines one at a time, the leader last.", sortOptions = false, footer = {
    "",
    "The leader does the work, so the reboots continue after Ctrl-C. Without arguments, this shows the progress of the current rolling reboot."})
final class NodeReboot extends SessionCommand {

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration LONGEST_START = Duration.ofMinutes(1);
    /** The manager that this command calls may be the one that reboots. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(20);

    @Parameters(paramLabel = "NODE", description = "Names, IDs or ID prefixes.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "All nodes.")
    private boolean all;

    @Option(names = "--cancel", description = "Cancel the remaining reboots, and clear the problems of the last rolling reboot.")
    private boolean cancel;

    @Mixin
    private final GateOverride override = new GateOverride();

    @Mixin
    private final Consent consent = new Consent();

    NodeReboot(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        boolean begins = all || !names.isEmpty();
        boolean needsNodes = consent.isPlanOnly() || override.isAsked();
        if ((all && !names.isEmpty()) || (begins && cancel) || (!begins && needsNodes)) {
            throw Failure.usage("name the nodes to reboot or give --all, but not both; --cancel must be given alone");
        }
        if (begins) {
            begin();
        } else if (reboots().round().equals(RebootRound.getDefaultInstance())) {
            throw Failure.refused("the cluster has had no rolling reboot yet; name nodes, or give --all");
        } else if (cancel) {
            cancel();
            session.out().println(VisibleText.line(follow().getStatus()));
        } else {
            awaitSuccess();
        }
    }

    private Reboots reboots() {
        return new Reboots(session.client());
    }

    private void begin() {
        List<Node> nodes = session.client().linearizable().nodes().list();
        List<Node> chosen = (all ? nodes.stream() : names.stream().map(session::node)).distinct()
                .sorted(Reboots.LEADER_LAST).toList();
        requireEnded(reboots().round());
        requireAble(nodes, chosen);
        List<String> vetoes = printPlan(chosen);
        if (chosen.stream().anyMatch(Node::hasManagerStatus)) {
            RoundRisks.warnOfManagers(session, nodes, session.client().clusters().get(Clusters.NAME));
        }
        if (!vetoes.isEmpty()) {
            throw Failure.refused(String.join("; ", vetoes));
        }
        if (consent.isPlanOnly()) {
            exitWith(ExitCode.WOULD_CHANGE);
            return;
        }
        consent.ask(session);
        reboots().update(last -> {
            requireEnded(last);
            return RebootRound.newBuilder().setStep(Step.WAITING)
                    .addAllNodeIds(chosen.stream().map(Node::getId).toList())
                    .setAllowUnavailable(override.isAsked()).setWindow(last.getWindow())
                    .setPostponed(last.getPostponed()).build();
        });
        awaitSuccess();
    }

    private static void requireEnded(RebootRound last) {
        if (last.getStep() != Step.ENDED) {
            throw Failure.refused("a rolling reboot is in progress (" + last.getStatus()
                    + "); 'osmia node reboot' shows its progress, and --cancel stops it");
        }
    }

    private void requireAble(List<Node> nodes, List<Node> chosen) {
        RoundRisks.requireAllPresent(nodes);
        for (Node node : chosen) {
            String refusal = reboots().boot(node).getRefusal();
            if (!refusal.isEmpty()) {
                throw Failure.refused(NodeName.of(node) + " cannot be rebooted: " + refusal);
            }
        }
    }

    /** Returns why nodes cannot be drained. */
    private List<String> printPlan(List<Node> chosen) {
        TextTable table = new TextTable("Node", "Down during the reboot", "Down during the drain");
        List<String> vetoes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (Node node : chosen) {
            List<ServicePlan> services = reboots().planDrain(node.getId());
            table.row(NodeName.of(node), names(services, NodeReboot::staysDown),
                    names(services, service -> !staysDown(service) && service.getFewestRunning() == 0));
            reboots().veto(node, services, override.isAsked())
                    .ifPresent(why -> vetoes.add(NodeName.of(node) + " cannot be drained: " + why));
            if (override.isAsked()) {
                reboots().staying(node, services).forEach(service -> warnings
                        .add(service + " has too few ready tasks, or none, while " + NodeName.of(node) + " is down"));
            }
        }
        table.print(session.out());
        warnings.forEach(text -> Warning.print(session, text));
        return vetoes;
    }

    /** In a plan, a task that keeps its service's minimum runs on beside its pending replacement. */
    private static boolean staysDown(ServicePlan service) {
        return service.getPendingList().stream().mapToLong(PendingTasks::getCount).sum() >= service.getWanted()
                || service.getRunningAfter() == 0;
    }

    private static String names(List<ServicePlan> services, Predicate<ServicePlan> listed) {
        return services.stream().filter(service -> service.getRunningBefore() > 0).filter(listed)
                .map(ServicePlan::getName)
                .collect(Collectors.joining(", "));
    }

    private void cancel() {
        reboots().update(round -> round.toBuilder().setCancelled(true).clearFailed().clearPostponed()
                .setStep(round.hasStepBegan() ? round.getStep() : Step.ENDED).build());
    }

    private void awaitSuccess() {
        RebootRound ended = follow();
        if (ended.getNodeIdsCount() + ended.getSkippedCount() > 0) {
            throw Failure.refused("not all machines have rebooted: " + ended.getStatus());
        }
        session.out().println(VisibleText.line(ended.getStatus()));
    }

    private RebootRound follow() {
        Instant begun = session.now();
        Reboots reboots = new Reboots(session.client().retryingFor(LONGEST_SILENCE));
        String shown = "";
        while (true) {
            RebootRound round = reboots.round();
            if (round.getStep() == Step.ENDED) {
                return round;
            }
            if (!round.hasStepBegan() && session.now().isAfter(begun.plus(LONGEST_START))) {
                cancel();
                throw Failure.refused(
                        "the leader has not started the rolling reboot; check that 'osmia plugin ls --all' lists the plugin reboots");
            }
            if (!round.getStatus().equals(shown) && round.getStep() != Step.BALANCING) {
                shown = round.getStatus();
                session.out().println(VisibleText.line(shown));
                session.out().flush();
            }
            session.surroundings().pause().accept(POLL);
        }
    }
}
