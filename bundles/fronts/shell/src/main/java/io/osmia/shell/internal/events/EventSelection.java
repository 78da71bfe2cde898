package io.osmia.shell.internal.events;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Object;
import io.osmia.wire.swarmkit.SelectBy;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchRequest.WatchEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --filter} of events: any value of a key may match, and all keys have to match. */
final class EventSelection {

    private static final Map<String, Integer> ACTIONS = Map.of(
            "create", WatchActionKind.WATCH_ACTION_CREATE_VALUE,
            "update", WatchActionKind.WATCH_ACTION_UPDATE_VALUE,
            "remove", WatchActionKind.WATCH_ACTION_REMOVE_VALUE);

    private static final String TASK = "task";
    private static final String SERVICE = "service";
    private static final String NODE = "node";
    private static final String TYPE = "type";
    private static final String EVENT = "event";
    private static final String NAME = "name";
    private static final String ID = "id";
    private static final List<String> KEYS = List.of(TYPE, EVENT, NAME, ID, SERVICE, NODE);

    @Option(names = {"-f", "--filter"}, paramLabel = "KEY=VALUE", description = {
        "Filter the events. Keys: type (service, task, node, network, secret, config, cluster, volume, extension, or the name of an extension for its resources),",
        "event (create, update, remove), name, id (or its beginning), service (with its tasks), node (with its tasks).",
        "Filters with the same key are ORed, others are ANDed."})
    private List<String> filters = new ArrayList<>();

    /** The entries for the watch request; empty selects all changes. Services and nodes in filters have to exist. */
    List<WatchEntry> entries(NodeConnection session) {
        if (filters.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> wanted = byKey(session.client());
        int actions = wanted.getOrDefault(EVENT, List.copyOf(ACTIONS.keySet())).stream()
                .mapToInt(EventSelection::action)
                .reduce(0, (some, more) -> some | more);
        List<WatchEntry> entries = types(wanted).stream()
                .map(type -> WatchEntry.newBuilder()
                        .setKind(type)
                        .setActionValue(actions)
                        .build())
                .toList();
        for (String key : List.of(NAME, ID, SERVICE, NODE)) {
            if (wanted.containsKey(key)) {
                entries = entries.stream()
                        .flatMap(entry -> wanted.get(key).stream()
                                .map(value -> entry.toBuilder()
                                        .addFilters(selector(entry.getKind(), key, value))
                                        .build()))
                        .toList();
            }
        }
        return entries;
    }

    private Map<String, List<String>> byKey(OsmiaClient client) {
        Map<String, List<String>> wanted = new TreeMap<>();
        for (String filter : filters) {
            int at = filter.indexOf('=');
            String key = filter.substring(0, Math.max(0, at));
            String value = filter.substring(at + 1);
            if (!KEYS.contains(key) || value.isEmpty()) {
                throw Failure.usage("there is no filter '" + filter + "'; write KEY=VALUE, with one of the keys "
                        + String.join(", ", KEYS));
            }
            wanted.computeIfAbsent(key, none -> new ArrayList<>()).add(switch (key) {
                case SERVICE -> client.services().get(value).getId();
                case NODE -> client.nodes().get(value).getId();
                default -> value;
            });
        }
        return wanted;
    }

    private static int action(String event) {
        Integer action = ACTIONS.get(event.toLowerCase(Locale.ROOT));
        if (action == null) {
            throw Failure.usage("there is no event '" + event + "'; valid events: create, update and remove");
        }
        return action;
    }

    /** The requested types, or all types; with a filter for a service or node, only the types that can belong to one. */
    private static List<String> types(Map<String, List<String>> wanted) {
        List<String> types = wanted.getOrDefault(
                TYPE, Object.getDescriptor().getFields().stream().map(FieldDescriptor::getName).toList());
        List<String> owners = Stream.of(SERVICE, NODE).filter(wanted::containsKey).toList();
        List<String> possible = types.stream()
                .filter(type -> type.equals(TASK) || owners.stream().allMatch(type::equals))
                .toList();
        if (possible.isEmpty()) {
            throw Failure.usage("no event can match: objects of the type " + String.join(", ", types)
                    + " do not belong to the given service or node; leave out either the filter type, or the"
                    + " filters service and node");
        }
        return possible;
    }

    private static SelectBy selector(String type, String key, String value) {
        SelectBy.Builder selector = SelectBy.newBuilder();
        SelectBy.Builder filled = switch (key) {
            // A task's full name is service.slot.id, so the given name is matched as a prefix.
            case NAME -> type.equals(TASK) ? selector.setNamePrefix(value + ".") : selector.setName(value);
            case SERVICE -> type.equals(TASK) ? selector.setServiceId(value) : selector.setId(value);
            case NODE -> type.equals(TASK) ? selector.setNodeId(value) : selector.setId(value);
            default -> selector.setIdPrefix(value);
        };
        return filled.build();
    }
}
