package io.osmia.client.plugin;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A stack that a controller deploys. Nothing is built, and an image keeps its digest while the files name the same tag.
 *
 * @param stack its name
 * @param tree has the stack files, and all files that they name
 * @param folder the project's folder in the tree; empty for its root
 * @param files relative to the folder, and read as by {@code stack deploy -c}; without any, the project is read as by {@code stack up}
 * @param variables win over those of the project's {@code .env}; there are no others
 * @param prune whether services that the files do not have are removed
 * @param teams the stack is deployed with the rights and policies of their deployers; without any, with those of an operator
 * @param version of the files, such as a commit; histories and audit records show the author {@code CONTROLLER@VERSION}
 * @param began store it before {@link StackPlan#apply}: a request with the same version and time continues that deployment, and
 *     writes no service twice
 * @param retry whether jobs run again and paused updates resume although no spec has changed
 * @param unattended whether nobody waits for the result. The plan then waits for an image that has not been pushed yet, and keeps
 *     one digest for each tag; the deployment gets the default deadline and observation
 * @param variablesInDotEnv whether a service with {@code env_file: .env} also gets the variables; that file may then be missing
 */
public record StackRequest(String stack, FileTree tree, String folder, List<String> files,
        Map<String, String> variables, boolean prune, List<String> teams, String version, Instant began,
        boolean retry, boolean unattended, boolean variablesInDotEnv) {

    /** Copies the collections. */
    public StackRequest {
        files = List.copyOf(files);
        variables = Map.copyOf(variables);
        teams = List.copyOf(teams);
    }

    /** A request that is not unattended, and whose variables are no part of {@code .env}. */
    public StackRequest(String stack, FileTree tree, String folder, List<String> files, Map<String, String> variables,
            boolean prune, List<String> teams, String version, Instant began, boolean retry) {
        this(stack, tree, folder, files, variables, prune, teams, version, began, retry, false, false);
    }
}
