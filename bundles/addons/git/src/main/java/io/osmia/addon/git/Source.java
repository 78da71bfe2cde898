package io.osmia.addon.git;

import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import java.util.List;

/**
 * The settings of {@code git add}.
 *
 * @param variables the name of a secret; may be empty
 * @param team empty for the rights of an operator
 * @param dotEnv whether a service with {@code env_file: .env} gets the variables
 * @param anyEncoding true once the secret has the syntax of {@code .env}. Only the migration and managers of 1.3.0 read it. Those keep
 *     these two fields, and would drop a new one
 */
public record Source(String stack, Remote remote, String folder, List<String> files, String variables, String team,
        boolean prune, boolean atomic, boolean dotEnv, boolean anyEncoding) {

    static Source of(Invocation call) {
        Source source = new Source(call.value("STACK"), Remote.of(call), call.option("--path").orElse(""),
                List.copyOf(call.values("--file")), call.option("--variables").orElse(""),
                call.option("--team").orElse(""), call.isSet("--prune"), call.isSet("--atomic"), true, true);
        require(source.stack.matches("[A-Za-z0-9][\\w-]*"), "the name of a stack has letters, digits, - and _");
        require(isInside(source.folder) && source.files.stream().allMatch(Source::isInside),
                "--path and --file are relative paths in the repository, without '..'");
        require(!call.isSet("--team") || !source.team.isEmpty(), "--team needs the name of a team");
        return source;
    }

    private static boolean isInside(String path) {
        return path.matches("(?!/)\\P{Cntrl}*") && !("/" + path + "/").contains("/../");
    }

    static void require(boolean valid, String advice) {
        if (!valid) {
            throw new CommandException(advice, 2);
        }
    }

    Source with(boolean nextAtomic, boolean setsDotEnv) {
        return new Source(stack, remote, folder, files, variables, team, prune, nextAtomic, dotEnv || setsDotEnv,
                anyEncoding || setsDotEnv);
    }

    List<String> teams() {
        return team.isEmpty() ? List.of() : List.of(team);
    }
}
