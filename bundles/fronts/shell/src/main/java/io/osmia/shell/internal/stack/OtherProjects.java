package io.osmia.shell.internal.stack;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumeWriters;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.StackChange;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the projects that still run under Compose, and write data that a deployment begins to write (rule 4.9.7). Nodes do not show
 * such containers, so only those of the user's own engine are found.
 */
record OtherProjects(StackRun steps) {

    Set<String> warnings(StackChanges changes) {
        Set<String> added = newlyWritten(changes);
        if (added.isEmpty() || !steps.session().isInUsersFolder()) {
            return Set.of();
        }
        Set<String> warnings = new TreeSet<>();
        for (ComposeContainer container : running()) {
            List<String> shared = container.writtenData().stream().filter(added::contains).toList();
            if (!shared.isEmpty() && !container.project().equals(steps.name())) {
                warnings.add("the Compose project " + container.project() + " of your engine also writes "
                        + NamedVolumes.text(shared) + "; " + VolumeWriters.CAUTION);
            }
        }
        return warnings;
    }

    private Set<String> newlyWritten(StackChanges changes) {
        Set<String> added = new HashSet<>();
        for (StackChange change : changes.changes()) {
            if (ServiceSettings.COMPOSE.isSet(change.spec())) {
                List<String> before = VolumeWriters.written(change.former().getTask().getContainer(), true);
                VolumeWriters.of(change.spec(), List::of).names().stream().filter(name -> !before.contains(name))
                        .forEach(added::add);
            }
        }
        return added;
    }

    private List<ComposeContainer> running() {
        try {
            return ComposeContainer.running(new UserEngine(steps.session().surroundings().environment()));
        } catch (IOException e) {
            return List.of(); // most machines that deploy have no engine
        }
    }
}
