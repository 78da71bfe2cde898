package io.osmia.addon.git;

import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.StackPlan;
import java.util.List;

/**
 * The settings of {@code git add}.
 *
 * @param variables the name of a secret; may be empty
 * @param team empty for the rights of an operator
 * @param byDefault whether no flag has set {@code atomic}, so that the failure actions in the files win
 * @param dotEnv whether a service with {@code env_file: .env} gets the variables
 * @param anyEncoding true once the secret has the syntax of {@code .env}. Only the migration and managers of 1.3.0 read it. Those keep
 *     these two fields, and would drop a new one
 */
public record Source(String stack, Remote remote, String folder, List<String> files, String variables, String team,
        boolean prune, boolean atomic, boolean byDefault, boolean dotEnv, boolean anyEncoding) {

    static Source of(Invocation call) {
        Source source = new Source(call.value("STACK"), Remote.of(call), call.option("--path").orElse(""),
                List.copyOf(call.values("--file")), call.option("--variables").orElse(""),
                call.option("--team").orElse(""), call.isSet("--prune"), !call.isSet("--no-atomic"),
                !statesAtomic(call), true, true);
        require(source.stack.matches("[A-Za-z0-9][\\w-]*"), "the name of a stack has letters, digits, - and _");
        require(isInside(source.folder) && source.files.stream().allMatch(Source::isInside),
                "--path and --file are relative paths in the repository, without '..'");
        require(!call.isSet("--team") || !source.team.isEmpty(), "--team needs the name of a team");
        return source;
    }

    static boolean statesAtomic(Invocation call) {
        require(!call.isSet("--atomic") || !call.isSet("--no-atomic"), "give either --atomic or --no-atomic");
        return call.isSet("--atomic") || call.isSet("--no-atomic");
    }

    boolean isAtomic(StackPlan plan) {
        return atomic && (!byDefault || plan.isAtomic());
    }

    private static boolean isInside(String path) {
        return path.matches("(?!/)\\P{Cntrl}*") && !("/" + path + "/").contains("/../");
    }

    static void require(boolean valid, String advice) {
        if (!valid) {
            throw new CommandException(advice, 2);
        }
    }

    /** With the flags of {@code git set}. */
    Source with(Invocation call) {
        boolean setsDotEnv = call.isSet("--dotenv");
        return new Source(stack, remote, folder, files, variables, team, prune,
                statesAtomic(call) ? call.isSet("--atomic") : atomic, byDefault && !statesAtomic(call),
                dotEnv || setsDotEnv, anyEncoding || setsDotEnv);
    }

    List<String> teams() {
        return team.isEmpty() ? List.of() : List.of(team);
    }
}
