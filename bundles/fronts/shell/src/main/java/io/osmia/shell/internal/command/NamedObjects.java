package io.osmia.shell.internal.command;

import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.NotReachableException;
import io.osmia.wire.swarmkit.Task;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces ids by names in error messages. Managers use ids, for programs; people know the names. */
public final class NamedObjects {

    private static final Pattern OBJECT =
            Pattern.compile("\\b(service|task|network|node|volume) (\\(?|rm )([0-9a-z]{25})(?![0-9a-z])");

    private final NodeConnection session;

    public NamedObjects(NodeConnection session) {
        this.session = session;
    }

    /** The text with names in place of the ids of existing objects. */
    public String in(String text) {
        return session.showsNames()
                ? OBJECT.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + " " + found.group(2) + name(found.group(1), found.group(3))))
                : text;
    }

    private String name(String kind, String id) {
        try {
            String name = ask(kind, id);
            return name.isEmpty() ? id : name;
        } catch (StatusRuntimeException | NotReachableException e) {
            return id; // the object was removed, or the manager cannot answer now
        }
    }

    private String ask(String kind, String id) {
        OsmiaClient client = session.client();
        return switch (kind) {
            case "service" -> client.services().get(id).getSpec().getAnnotations().getName();
            case "network" -> client.networks().get(id).getSpec().getAnnotations().getName();
            case "volume" -> client.volumes().get(id).getSpec().getAnnotations().getName();
            case "node" -> NodeName.of(client.nodes().get(id));
            default -> {
                Task task = client.tasks().get(id);
                yield new Slots(session).name(task, NodeNames.ask(session).get(task.getNodeId()));
            }
        };
    }
}
