package io.osmia.client.plugin;

import io.osmia.client.OsmiaClient;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** One run of a {@link Command}. Parameters are named as in its {@link Syntax}: {@code NAME} or {@code --flag}. */
@ProviderType
public interface Invocation {

    /** {@return a client with the identity and the rights of the user} */
    OsmiaClient client();

    /** {@return whether the user may see the objects of this team; the empty name stands for objects without a team} */
    default boolean seesTeam(String team) {
        return true;
    }

    /** {@return whether the user has the role deployer for this team; false for operators and viewers} */
    default boolean isDeployerOf(String team) {
        return false;
    }

    /** {@return all values that the user has given for the parameter} */
    List<String> values(String parameter);

    /** {@return the last value of the parameter} */
    default Optional<String> option(String parameter) {
        return values(parameter).reversed().stream().findFirst();
    }

    /** {@return the last value of the parameter; without one, the command ends and asks for it} */
    default String value(String parameter) {
        return option(parameter).orElseThrow(() -> new CommandException(parameter + " is required", 2));
    }

    /** {@return whether the user has given the parameter} */
    default boolean isSet(String parameter) {
        return !values(parameter).isEmpty();
    }

    /**
     * Runs a built-in command as the user, as the shell of the node would, and prints its output.
     *
     * @param input its standard input
     * @throws CommandException with its message and exit code, if it fails
     */
    void osmia(String input, String... words);

    /** Prints a line of the result. */
    void println(String line);

    /** Prints a warning on standard error. */
    void warn(String line);

    /** Prints a table, which the shell's pipes can filter and sort. Each row has a cell for each column. */
    void table(List<String> columns, List<List<String>> rows);
}
