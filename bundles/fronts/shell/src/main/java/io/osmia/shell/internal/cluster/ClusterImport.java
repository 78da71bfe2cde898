package io.osmia.shell.internal.cluster;

import io.osmia.model.UnlockKey;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The flags of the command; {@link SwarmImport} does the work. This class uses no type of the importer, because help
 * loads it without that bundle on the class path.
 */
@Command(name = "import", description = "Create the networks, secrets, configs, services and node labels of a Docker swarm.", footer = {
    "",
    "Objects that exist are kept, so the command can be repeated. Exits with 1 if an object is refused or differs."})
final class ClusterImport extends SessionCommand {

    private static final int KEY_FILE_KIB = 4;

    @Parameters(paramLabel = "DIR", description = "A copy of /var/lib/docker/swarm of a manager; it is only read.")
    private Path directory = Path.of("");

    @Option(names = "--dry-run", description = "Check and list everything, and change nothing.")
    private boolean dryRun;

    @Option(names = "--stack", paramLabel = "NAME", description = "Only this stack, with what its services use; can be repeated.")
    private List<String> stacks = new ArrayList<>();

    @Option(names = "--stopped", description = "Create the services without tasks; a later import without this flag starts them.")
    private boolean stopped;

    @Option(names = "--unlock-key", paramLabel = "KEY|@FILE", description = "The key of a locked swarm; safer to pass in OSMIA_SWARM_UNLOCK_KEY.")
    private @Nullable String unlockKey;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ClusterImport(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        new SwarmImport(session, output, dryRun, stopped).run(directory, new TreeSet<>(stacks), key());
    }

    private byte @Nullable [] key() {
        String given = unlockKey != null
                ? unlockKey
                : session.surroundings().environment().getOrDefault("OSMIA_SWARM_UNLOCK_KEY", "");
        if (given.isBlank()) {
            return null;
        }
        String text = given.startsWith("@") ? read(Path.of(given.substring(1))) : given;
        try {
            return UnlockKey.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw Failure.usage("invalid key string: an unlock key is SWMKEY-1- and 43 more characters,"
                    + " as 'docker swarm unlock-key -q' prints it");
        }
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFile.text(in, KEY_FILE_KIB);
        } catch (IOException e) {
            throw Failure.usage("--unlock-key: " + FileErrors.text(file, e));
        }
    }
}
