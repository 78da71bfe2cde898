package io.osmia.agent.internal.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineInput.Rights;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Removes from the engine's answers the containers that are hidden, and the values that a viewer may not read. Adds the networks of the cluster. */
final class AnswerFilters {

    /** Changes one JSON document of an answer. */
    interface Filter {

        /** False if the document is left out. */
        boolean apply(JsonElement document) throws IOException;
    }

    private AnswerFilters() {}

    /** Empty if the answer passes unchanged. */
    static Optional<Filter> of(EngineRoute route, NodeEngine.Current node, Rights rights) {
        ContainerScope scope = node.scope();
        return Optional.ofNullable(switch (route.name()) {
            case "GET /containers/json" -> list -> {
                if (list instanceof JsonArray containers) {
                    containers.asList().removeIf(container -> !scope.shows(GoJson.member(container, "Labels")));
                }
                return true;
            };
            case "GET /events" -> event -> !GoJson.text(event, "Type").equals("container")
                    || scope.shows(GoJson.member(GoJson.member(event, "Actor"), "Attributes"));
            case "GET /containers/{}/json" -> container -> {
                node.networks().amend(node, container);
                return rights != Rights.VIEW || hideEnvironment(container);
            };
            case "GET /networks/{}" -> network -> hideMembers(network, scope);
            default -> null;
        });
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

    /** A container cannot have secrets of the cluster, so its passwords are in its environment. */
    private static boolean hideEnvironment(JsonElement container) {
        if (GoJson.member(GoJson.member(container, "Config"), "Env") instanceof JsonArray variables) {
            variables.asList().replaceAll(variable -> new JsonPrimitive(variable.getAsString().split("=", 2)[0] + "="));
        }
        return true;
    }
}
