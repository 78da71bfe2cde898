package io.osmia.shell.internal.text;

import io.osmia.text.Nearest;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Suggests Osmia's commands and flags for Docker's. */
public final class DockerWords {

    private static final Map<String, String> CALLED_HERE = Map.ofEntries(
            Map.entry("list", "service ls"),
            Map.entry("delete", "rm"),
            Map.entry("add", "create"),
            Map.entry("show", "inspect"),
            Map.entry("describe", "inspect"),
            Map.entry("edit", "update"),
            Map.entry("up", "deploy"),
            Map.entry("down", "rm"),
            Map.entry("ps", "service ps"),
            Map.entry("logs", "service logs"),
            Map.entry("exec", "task exec"),
            Map.entry("ls", "service ls"),
            Map.entry("rm", "service rm"),
            Map.entry("scale", "service scale"),
            Map.entry("inspect", "service inspect"),
            Map.entry("top", "service top"),
            Map.entry("deploy", "stack deploy"),
            Map.entry("compose", "stack"),
            Map.entry("info", "status"),
            Map.entry("init", "node --help"),
            Map.entry("join", "cluster join-token"),
            Map.entry("swarm", "cluster"),
            Map.entry("-v", "--volume"),
            Map.entry("--tail", "--tail N"), // from -n5
            Map.entry("-m", "--memory-limit"),
            Map.entry("--memory", "--memory-limit"),
            Map.entry("--cpus", "--cpu-limit"),
            Map.entry("--restart", "--restart-condition"),
            Map.entry("--host", "--add-host"),
            Map.entry("-c", "--args -c")); // as in: sh -c

    private DockerWords() {}

    /** The equivalent of one of Docker's words, else the nearest word by spelling. */
    public static Optional<String> meant(String given, Collection<String> words) {
        return Optional.ofNullable(CALLED_HERE.get(given))
                .filter(here -> words.contains(here.split(" ", 2)[0]))
                .or(() -> given.equals("stop") ? Optional.empty() : Nearest.to(given, words)); // "top" is no help
    }

    /** The suggestion as a question to append to an error; empty if there is none. */
    public static String question(String given, Collection<String> words) {
        return meant(given, words).map(word -> "; did you mean '" + word + "'?").orElse("");
    }
}
