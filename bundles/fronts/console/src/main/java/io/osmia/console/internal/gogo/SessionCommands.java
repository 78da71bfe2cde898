package io.osmia.console.internal.gogo;

import io.osmia.shell.EmbeddedShell;
import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The registered commands, {@code exit} and {@code osmia}, and after them those of command plugins, whose calls the manager authorizes. */
record SessionCommands(GogoCommands registered, EmbeddedShell shell) implements GogoCommands {

    @Override
    public List<Command> all() {
        return Stream.concat(own().all().stream(), shell.addedCommands().stream()
                .map(name -> new Command(RegisteredCommands.SCOPE, name, new OsmiaCommand(name), ClientRole.VIEWER)))
                .toList();
    }

    @Override
    public Optional<Command> find(String scope, String function) {
        return own().find(scope, function).or(() -> GogoCommands.super.find(scope, function));
    }

    /** The commands that are known without a call of the manager. */
    private GogoCommands own() {
        return () -> Stream.concat(registered.all().stream(), Stream.of(ExitCommand.COMMAND, PastedCommand.COMMAND))
                .toList();
    }
}
