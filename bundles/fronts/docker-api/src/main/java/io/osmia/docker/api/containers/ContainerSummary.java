package io.osmia.docker.api.containers;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Timestamp;
import io.osmia.docker.api.routing.Response;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.ContainerPort;
import io.osmia.wire.osmia.EngineContainer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A container as an element of Docker's list, with its node in a second name and in the addresses of its ports. */
record ContainerSummary(Container container, Instant now) implements Response.Content {

    private static final Set<String> ANY_ADDRESS = Set.of("", "0.0.0.0", "::");

    @Override
    public void writeTo(JsonWriter out) throws IOException {
        EngineContainer engine = container.getEngine();
        out.beginObject().name("Id").value(engine.getId());
        out.name("Names").beginArray().value("/" + engine.getName());
        if (!container.getNodeName().isEmpty()) {
            out.value("/" + container.getNodeName() + "/" + engine.getName());
        }
        out.endArray();
        out.name("Image").value(engine.getImage()).name("ImageID").value(engine.getImageId());
        out.name("Command").value(engine.getCommand()).name("Created").value(engine.getCreatedAt().getSeconds());
        ports(out.name("Ports"));
        out.name("Labels").beginObject();
        for (Map.Entry<String, String> label : engine.getLabelsMap().entrySet()) {
            if (!RequestedSettings.isInternalLabel(label.getKey())) {
                out.name(label.getKey()).value(label.getValue());
            }
        }
        out.endObject().name("State").value(engine.getState()).name("Status").value(status());
        out.name("HostConfig").beginObject().name("NetworkMode").value(engine.getNetworkMode()).endObject();
        out.name("NetworkSettings").beginObject().name("Networks").jsonValue(or(engine.getNetworksJson(), "{}"))
                .endObject();
        out.name("Mounts").jsonValue(or(engine.getMountsJson(), "[]")).endObject();
    }

    private static String or(String json, String empty) {
        return json.isEmpty() ? empty : json;
    }

    private void ports(JsonWriter out) throws IOException {
        List<ContainerPort> ports = container.getEngine().getPortsList().stream()
                .map(port -> ANY_ADDRESS.contains(port.getAddress())
                        ? port.toBuilder().setAddress(container.getNodeAddress()).build()
                        : port)
                .distinct()
                .toList();
        out.beginArray();
        for (ContainerPort port : ports) {
            out.beginObject().name("PrivatePort").value(port.getTarget()).name("Type").value(port.getProtocol());
            if (port.getPublished() > 0) {
                out.name("IP").value(port.getAddress()).name("PublicPort").value(port.getPublished());
            }
            out.endObject();
        }
        out.endArray();
    }

    private String status() {
        EngineContainer engine = container.getEngine();
        String problem = container.getProblem().isEmpty() ? "" : " (" + container.getProblem() + ")";
        String ended = " (" + engine.getExitCode() + ") " + since(engine.getFinishedAt()) + " ago";
        return switch (engine.getState()) {
            case "running" -> "Up " + since(engine.getStartedAt()) + switch (engine.getHealth()) {
                case "" -> "";
                case "starting" -> " (health: starting)";
                default -> " (" + engine.getHealth() + ")";
            };
            case "paused" -> "Up " + since(engine.getStartedAt()) + " (Paused)";
            case "restarting" -> "Restarting" + ended;
            case "exited" -> "Exited" + ended;
            case "removing" -> "Removal In Progress";
            case "dead" -> "Dead";
            case ContainerTasks.UNREACHABLE -> "Unreachable" + problem;
            default -> (problem.isEmpty() ? "Created" : "Pending") + problem;
        };
    }

    /** In the words of Docker. */
    private String since(Timestamp time) {
        long seconds = now.getEpochSecond() - time.getSeconds() - (now.getNano() < time.getNanos() ? 1 : 0);
        long hours = Math.round(seconds / 3600.0);
        if (seconds < 60) {
            return seconds < 1 ? "Less than a second" : seconds == 1 ? "1 second" : seconds + " seconds";
        } else if (seconds < 3600) {
            return seconds < 120 ? "About a minute" : seconds / 60 + " minutes";
        } else if (hours < 48) {
            return hours == 1 ? "About an hour" : hours + " hours";
        }
        long days = hours / 24;
        return days < 14 ? days + " days"
                : days < 60 ? days / 7 + " weeks" : days < 730 ? days / 30 + " months" : days / 365 + " years";
    }
}
