package io.osmia.shell.internal.plugin;

import io.osmia.model.PluginImpacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.ChangePluginSettingsRequest;
import io.osmia.wire.osmia.PluginImpact;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "set", description = "Change settings of a plugin, node by node; undo it if one fails.")
final class PluginSet extends SessionCommand {

    /** The leader has a time limit for each node. */
    private static final Duration ALL_NODES = Duration.ofHours(1);

    @Parameters(index = "0", paramLabel = "PLUGIN", description = "Name of the plugin.")
    private String plugin = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY=VALUE", description = "The value secret:NAME is replaced by the value of that secret. KEY= resets a setting to its default.")
    private List<String> settings = new ArrayList<>();

    @Mixin
    private final TrialOptions trial = new TrialOptions();

    PluginSet(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ChangePluginSettingsRequest.Builder change =
                ChangePluginSettingsRequest.newBuilder().setName(plugin).setDryRun(trial.dryRun).setForce(trial.force);
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length < 2) {
                throw Failure.usage("'" + setting + "' is not KEY=VALUE");
            }
            change.putValues(pair[0], pair[1]);
        }
        boolean switchesOff = PluginImpacts.switchesOff(change.getValuesMap());
        Predicate<List<PluginImpact>> refuses = found -> !switchesOff && PluginImpacts.stopsTasks(found);
        trial.confirm(session, List.of(() -> {
            List<PluginImpact> found = send(change.clone().setDryRun(true).build());
            return refuses.test(found) ? List.of() : found; // no question precedes a refusal
        }));
        List<PluginImpact> impacts = send(change.build());
        trial.print(session, impacts);
        if (trial.dryRun && impacts.isEmpty()) {
            session.out().println("no running task would be affected");
        }
        if (refuses.test(impacts)) {
            trial.failIfRefused(true);
        }
    }

    private List<PluginImpact> send(ChangePluginSettingsRequest change) {
        return PluginSettingsGrpc.newBlockingStub(session.client().channel()).withDeadlineAfter(ALL_NODES)
                .changePluginSettings(change).getImpactsList();
    }
}
