package io.osmia.engineproxy.internal;

import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.engineproxy.internal.engine.ContainerScope;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.model.SecretVariables;
import io.osmia.model.TaskCredentials;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineInput.Rights;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Changes the engine's answers: removes hidden containers and the values that a viewer may not read, adds the networks of the
 * cluster, and mends an exit code.
 */
final class AnswerFilters {

    /** Changes one JSON document of an answer. */
    interface Filter {

        /** False if the document is left out. */
        boolean apply(JsonElement document) throws IOException;
    }

    /** A step that sets variables or begins with the arguments of its build, and its text after the first name. */
    private static final Pattern BUILD_VARIABLES =
            Pattern.compile("((?:\\bENV|\\bARG|\\|\\d+) [^= ]*+[= ]).*", Pattern.DOTALL);

    private static final Set<String> COMMAND_LINES =
            Set.of("Command", "Cmd", "Args", "Entrypoint", "Test", "CreateCommand");

    private AnswerFilters() {}

    /** Empty if the answer passes unchanged. */
    static Optional<Filter> of(RequestGate.Admitted admitted, NodeEngine.Current node, Rights rights) {
        ContainerScope scope = node.scope();
        return Optional.ofNullable(switch (admitted.route().name()) {
            case "GET /containers/json" -> list -> {
                if (list instanceof JsonArray containers) {
                    containers.asList().removeIf(container -> !scope.shows(GoJson.member(container, "Labels")));
                    containers.forEach(container -> hideArguments(container, rights));
                }
                return true;
            };
            case "GET /events" -> event -> !GoJson.text(event, "Type").equals("container")
                    || scope.shows(attributes(event));
            case "GET /containers/{}/json" -> container -> {
                node.networks().amend(node, container);
                hideArguments(container, rights);
                return hideEnvironment(container, rights);
            };
            case "GET /images/{image}/json" -> image -> hideEnvironment(image, rights);
            case "GET /images/{image}/history" -> rights == Rights.VIEW ? AnswerFilters::hideBuildVariables : null;
            case "GET /system/df" -> usage -> hideUsage(usage, node, rights);
            case "GET /networks/{}" -> network -> hideMembers(network, scope);
            case "POST /containers/{}/wait" -> node.isPodman() && awaitsRemoval(admitted.request())
                    ? exitCodeFromEvents(node.engine(), admitted.request().getPath().split("/", -1)[2])
                    : null;
            default -> null;
        });
    }

    private static boolean awaitsRemoval(EngineRequest wait) {
        return wait.getQueryList().stream().anyMatch(parameter -> parameter.getValue().equals("removed"));
    }

    /** Podman 4.3 answers a wait for the removal with 0, so that every {@code docker run --rm} would succeed. */
    private static Filter exitCodeFromEvents(LocalEngine engine, String containerId) {
        Instant begun = Instant.now();
        return exit -> {
            if (exit instanceof JsonObject result && GoJson.number(result, "StatusCode") == 0) {
                for (JsonElement event : engine.events(containerId, begun)) {
                    Integer code = Ints.tryParse(GoJson.text(attributes(event), "exitCode"));
                    if (code != null) {
                        result.addProperty("StatusCode", code);
                    }
                }
            }
            return true;
        };
    }

    private static JsonElement attributes(JsonElement event) {
        return GoJson.member(GoJson.member(event, "Actor"), "Attributes");
    }

    private static boolean hideMembers(JsonElement network, ContainerScope scope) throws IOException {
        if (GoJson.member(network, "Containers") instanceof JsonObject members) {
            for (String id : List.copyOf(members.keySet())) {
                if (scope.find(id).isEmpty()) {
                    members.remove(id);
                }
            }
        }
        return true;
    }

    /** Podman leaves out the labels here. The description of a build step has the values of its arguments. */
    private static boolean hideUsage(JsonElement usage, NodeEngine.Current node, Rights rights) throws IOException {
        Set<String> visible = node.engine().containers("").stream()
                .filter(container -> node.scope().shows(GoJson.member(container, "Labels")))
                .map(container -> GoJson.text(container, "Id"))
                .collect(Collectors.toSet());
        GoJson.array(usage.getAsJsonObject(), "Containers").asList()
                .removeIf(container -> !visible.contains(GoJson.text(container, "Id")));
        GoJson.list(usage, "Containers").forEach(container -> hideArguments(container, rights));
        if (rights == Rights.VIEW) {
            GoJson.list(usage, "BuildCache").forEach(step -> step.getAsJsonObject().remove("Description"));
        }
        return true;
    }

    /**
     * Viewers see no values: a container cannot have secrets of the cluster, so its passwords are in its environment, and in a
     * commit of it. Nobody sees the secrets in the variables of a task (rule 9.6.6).
     */
    private static boolean hideEnvironment(JsonElement inspection, Rights rights) {
        List<String> secrets =
                List.of(GoJson.text(GoJson.member(GoJson.member(inspection, "Config"), "Labels"), SecretVariables.LABEL)
                        .split("=", -1));
        for (String config : List.of("Config", "ContainerConfig")) {
            if (GoJson.member(GoJson.member(inspection, config), "Env") instanceof JsonArray variables) {
                variables.asList().replaceAll(variable -> {
                    String name = variable.getAsString().split("=", 2)[0];
                    return rights == Rights.VIEW || secrets.contains(name) ? new JsonPrimitive(name + "=") : variable;
                });
            }
        }
        return true;
    }

    /** Command lines and the options of drivers may have passwords too (rule 1.7.8). */
    private static void hideArguments(JsonElement part, Rights rights) {
        if (rights != Rights.VIEW) {
            return;
        }
        if (part instanceof JsonArray items) {
            items.forEach(item -> hideArguments(item, rights));
        } else if (part instanceof JsonObject members) {
            members.asMap().replaceAll((name, value) -> {
                if (!name.equals("Labels")) {
                    hideArguments(value, rights);
                }
                return hidden(name, value);
            });
        }
    }

    private static JsonElement hidden(String name, JsonElement value) {
        return switch (value) {
            case JsonPrimitive line when COMMAND_LINES.contains(name) ->
                new JsonPrimitive(String.join(" ", TaskCredentials.program(List.of(line.getAsString()))));
            case JsonArray words when COMMAND_LINES.contains(name) -> {
                JsonArray shown = new JsonArray();
                TaskCredentials.program(words.asList().stream().map(JsonElement::getAsString).toList())
                        .forEach(shown::add);
                yield shown;
            }
            case JsonObject driver when Set.of("LogConfig", "DriverConfig").contains(name) -> {
                driver.asMap().replaceAll((_, member) -> member.isJsonObject() ? new JsonObject() : member);
                yield driver;
            }
            default -> value;
        };
    }

    private static boolean hideBuildVariables(JsonElement history) {
        if (history instanceof JsonArray steps) {
            steps.forEach(step -> step.getAsJsonObject().addProperty("CreatedBy",
                    BUILD_VARIABLES.matcher(GoJson.text(step, "CreatedBy")).replaceFirst("$1")));
        }
        return true;
    }
}
