package io.osmia.addon.git;

import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import java.util.List;

/**
 * The settings of {@code git add}.
 *
 * @param variables the name of a secret; may be empty
 * @param team empty for the rights of an operator
 * @param dotEnv whether the variables are read as a {@code .env}; see {@link SecretVariables}
 * @param anyEncoding whether their encoding is detected; releases up to 1.2.0 took it for UTF-8
 */
public record Source(String stack, Remote remote, String folder, List<String> files, String variables, String team,
        boolean prune, boolean atomic, boolean dotEnv, boolean anyEncoding) {

    static Source of(Invocation call, boolean dotEnv) {
        Source source = new Source(call.value("STACK"), Remote.of(call), call.option("--path").orElse(""),
                List.copyOf(call.values("--file")), call.option("--variables").orElse(""),
                call.option("--team").orElse(""), call.isSet("--prune"), call.isSet("--atomic"), dotEnv, dotEnv);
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

    Source with(boolean nextAtomic, boolean switchesVariables) {
        return new Source(stack, remote, folder, files, variables, team, prune, nextAtomic, dotEnv || switchesVariables,
                anyEncoding || switchesVariables);
    }

    List<String> teams() {
        return team.isEmpty() ? List.of() : List.of(team);
    }
}
