package io.osmia.launcher;

import io.osmia.embed.flags.UsageException;
import io.osmia.restic.ResticProcess;
import io.osmia.restic.ResticSnapshot;
import io.osmia.settings.ResticVariables;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Fetches a backup of a cluster from a repository of restic, and writes nothing there. */
final class StateCopies {

    private static final Duration TIME_LIMIT = Duration.ofMinutes(20);

    private StateCopies() {}

    /**
     * @param variables a file, which is read as the cluster reads its secret
     * @param from an origin, or the start of a snapshot's id; may be empty if the repository has one origin
     */
    static ResticSnapshot fetch(String variables, String from, Path folder)
            throws UsageException, IOException, InterruptedException {
        ResticProcess restic = new ResticProcess(read(variables), folder, TIME_LIMIT);
        Map<String, ResticSnapshot> newest = new TreeMap<>();
        ResticSnapshot.list(restic, Instant.now()).stream()
                .filter(one -> one.isState() && (one.origin().equals(from) || one.id().startsWith(from)))
                .forEach(one -> newest.put(one.origin(), one));
        if (newest.isEmpty()) {
            throw new UsageException("the repository has no backup of "
                    + (from.isEmpty() ? "a cluster; check its address in " + variables
                            : "'" + from + "'; leave --from out"));
        }
        if (newest.size() > 1) {
            throw new UsageException("several clusters have written to the repository; choose an origin with --from: "
                    + newest.values().stream().map(StateCopies::describe).collect(Collectors.joining(", ")));
        }
        ResticSnapshot copy = newest.values().iterator().next();
        restic.run("restore", copy.id(), "--no-lock", "--include", "/" + ResticSnapshot.STATE_FILE, "--target", ".");
        return copy;
    }

    static String describe(ResticSnapshot copy) {
        return copy.origin() + " (" + copy.time().truncatedTo(ChronoUnit.SECONDS) + " on " + copy.host() + ")";
    }

    private static Map<String, String> read(String file) throws UsageException {
        try {
            return ResticVariables.of(file, Files.readAllBytes(Path.of(file)));
        } catch (IOException e) {
            throw new UsageException(FileErrors.text(file, e));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
