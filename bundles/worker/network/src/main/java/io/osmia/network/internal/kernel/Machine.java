package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Runs the programs that change the network of this machine. */
@FunctionalInterface
public interface Machine {

    /**
     * Runs a program to its end.
     *
     * @param input its standard input; never text of users, since these programs would execute it as commands
     * @return its output
     * @throws IOException when it cannot be run or fails, with its output
     */
    String run(String input, List<String> command) throws IOException, InterruptedException;

    default String run(String... command) throws IOException, InterruptedException {
        return run("", List.of(command));
    }

    /** Whether the program succeeds. */
    default boolean succeeds(String... command) throws InterruptedException {
        try {
            run(command);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The output of a query; empty when the program fails, as for a device that does not exist. */
    default String shows(String... command) throws InterruptedException {
        try {
            return run(command);
        } catch (IOException e) {
            return "";
        }
    }

    default boolean has(String program) throws InterruptedException {
        return succeeds("sh", "-c", "command -v " + program);
    }

    /**
     * The prefix of a command that outlives the node. Newer versions of systemd cannot restart a unit with delegated controllers while
     * a process is left in it, so the command gets a scope of its own. Without default dependencies, it serves during a shutdown.
     */
    default List<String> outsideTheUnit() throws InterruptedException {
        String scope =
                "systemd-run --scope --quiet --collect --description=osmia-network --property=DefaultDependencies=no";
        return System.getenv("INVOCATION_ID") != null && succeeds("sh", "-c", scope + " true")
                ? List.of(scope.split(" ", -1))
                : List.of();
    }

    /** Whether a table of family {@code ip} has this chain. */
    default boolean hasChain(String table, String chain) throws InterruptedException {
        return succeeds("nft", "list", "chain", "ip", table, chain);
    }

    /** A number that the kernel raises with each change of the nftables rules; empty if it is unknown. */
    default OptionalInt rulesGeneration() throws InterruptedException {
        return OptionalInt.empty();
    }

    /** Runs commands of {@code ip} or {@code bridge}, one in each line, until the first failure. */
    default void batch(String program, CharSequence lines) throws IOException, InterruptedException {
        if (!lines.isEmpty()) {
            run(lines.toString(), List.of(program, "-batch", "-"));
        }
    }

    /** Sets kernel parameters, each given as a path below {@code /proc/sys/net}, {@code =} and a value. */
    default void set(String... parameters) throws IOException, InterruptedException {
        String script = "for p; do echo \"${p##*=}\" > \"/proc/sys/net/${p%=*}\" || exit; done";
        run("", Stream.concat(Stream.of("sh", "-c", script, "sh"), Stream.of(parameters)).toList());
    }

    /** Runs the programs in a network namespace that {@code ip netns} knows by this name. */
    default Machine in(String namespace) {
        return (input, command) -> run(
                input,
                Stream.concat(Stream.of("nsenter", "--net=" + KernelNames.path(namespace)), command.stream()).toList());
    }
}
