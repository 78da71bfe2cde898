package io.osmia.shell.internal.plugin;

import io.grpc.StatusRuntimeException;
import io.osmia.model.PluginImpacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginImpact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The flags of a change that is tried against the running tasks, and the output of its impacts. */
final class TrialOptions {
    @Option(names = "--dry-run", description = "Dry run: list the tasks that the change would disrupt.")
    boolean dryRun;

    @Option(names = {"-f",
        "--force"}, description = "Make the change even if it disrupts running tasks, without confirmation.")
    boolean force;

    /** All managers report the same impacts on placement. */
    private final Set<PluginImpact> printed = ConcurrentHashMap.newKeySet();

    void print(NodeConnection session, PluginChange change) {
        ChangeText.print(session.out(), change);
        print(session, change.getImpactsList());
        ChangeText.warnOfOtherManagers(session, List.of(change));
    }

    void print(NodeConnection session, List<PluginImpact> impacts) {
        for (PluginImpact impact : impacts) {
            if (!printed.add(impact)) {
                continue;
            }
            if (dryRun) {
                Words.print(session.out(), "", VisibleText.line(PluginImpacts.text(impact)));
            } else {
                Warning.print(session, PluginImpacts.text(impact));
            }
        }
    }

    /** Lets a dry run fail as the real change would. */
    void failIfRefused(boolean onlyForStops) {
        List<PluginImpact> lasting = PluginImpacts.lasting(printed);
        boolean refused = onlyForStops ? PluginImpacts.stopsTasks(lasting) : !lasting.isEmpty();
        if (dryRun && !force && refused) {
            throw Failure.refused("the change would be refused; adapt the services or nodes first, or add --force");
        }
    }

    /** Asks a person before a change that has impacts, and that no node refuses for them. */
    void confirm(NodeConnection session, List<Supplier<List<PluginImpact>>> dryRuns) {
        if (dryRun || force || !Prompt.hasPerson(session)) {
            return;
        }
        dryRuns.forEach(run -> print(session, impactsOf(run)));
        if (!printed.isEmpty() && !Prompt.agrees(session)) {
            throw Failure.refused("nothing was changed");
        }
    }

    private static List<PluginImpact> impactsOf(Supplier<List<PluginImpact>> dryRun) {
        try {
            return dryRun.get();
        } catch (StatusRuntimeException e) {
            return List.of(); // the real change reports the error
        }
    }

    /** The same for the nodes of a rollout. */
    void confirm(NodeConnection session, List<NodePluginList> nodes, RolloutRun.Change dryChange) {
        NodeOrders orders = new NodeOrders(session);
        List<Supplier<List<PluginImpact>>> dryRuns = new ArrayList<>();
        for (NodePluginList node : nodes) {
            if (node.away().isEmpty() && dryChange.unnecessary(node).isEmpty()) {
                dryRuns.add(() -> dryChange.make(orders, node).getImpactsList());
            }
        }
        confirm(session, dryRuns);
    }
}
