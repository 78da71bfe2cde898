package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.PluginChange;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

/** Words the result of a plugin change, or of its dry run. */
final class ChangeText {

    private ChangeText() {}

    static void print(PrintStream out, PluginChange change) {
        Words.print(out, "", text(change));
    }

    /** Warns if these changes without --all have left out managers. */
    static void warnOfOtherManagers(NodeConnection session, List<PluginChange> changes) {
        List<PluginChange> onManagers = changes.stream()
                .filter(change -> change.getManagers() > 0 && !change.getDryRun()
                        && !change.getKind().matches("executor|"))
                .toList();
        if (!onManagers.isEmpty() && onManagers.size() < onManagers.getFirst().getManagers()) {
            Warning.print(session,
                    "the plugin was changed on only " + onManagers.size() + " of "
                            + onManagers.getFirst().getManagers()
                            + " managers, so the cluster's behavior depends on which one is the leader; repeat the"
                            + " command with --all to change all nodes");
        }
    }

    static String text(PluginChange change) {
        // A jar that was refused may have only a file name, and no kind.
        String plugin = (change.getKind().isEmpty() ? "plugin" : change.getKind()) + " " + change.getName();
        boolean would = change.getDryRun();
        if (change.getVersion().isEmpty()) {
            String former = change.getFormerVersion().isEmpty() ? "" : " " + change.getFormerVersion();
            return VisibleText.line(plugin + former + (would ? " would be" : " is") + " removed");
        }
        String done = plugin + " " + change.getVersion() + (would ? " would be active" : " is active");
        if (!change.getFormerVersion().isEmpty()) {
            done += " in place of " + (change.getFormerVersion().equals(change.getVersion())
                    ? "another build of the same version"
                    : change.getFormerVersion());
        }
        if (change.getWorkloads() > 0) {
            done += "; " + change.getWorkloads() + " workloads "
                    + (would ? "would be handed over" : "were handed over, none was restarted");
        }
        if (!change.getWarning().isEmpty()) {
            done += ", but " + change.getWarning();
        }
        return VisibleText
                .line(done + change.getClashesList().stream().map("; it "::concat).collect(Collectors.joining()));
    }
}
