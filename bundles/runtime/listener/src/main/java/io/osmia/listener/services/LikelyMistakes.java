package io.osmia.listener.services;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.UpdateServiceResponse;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains calls that the protocol accepts with a surprising result, or refuses without a reason (rule 1.3.10). */
final class LikelyMistakes {

    /** The methods whose requests or answers are checked. */
    static final Set<String> METHODS = Set.of("CreateService", "UpdateService", "UpdateNode", "UpdateCluster",
            "UpdateSecret", "UpdateConfig", "UpdateResource", "UpdateVolume", "Watch", "SubscribeLogs", "ReadLogs");

    /** Rule 1.1.1. */
    private static final Pattern ID = Pattern.compile("[0-9a-z]{25}");

    private LikelyMistakes() {}

    /** The texts repeat nothing of the request, because clients limit the size of metadata. */
    static List<String> inRequest(Object request) {
        return switch (request) {
            case WatchRequest watch -> inWatch(watch);
            case SubscribeLogsRequest logs -> inSubscription(logs);
            case ReadLogsRequest logs when logs.getServiceIdsCount() > 0 -> List.of(
                    "ReadLogs only has the tasks of the node that answers; Logs.SubscribeLogs has those of all nodes");
            case Message other -> missingVersion(other);
            default -> List.of();
        };
    }

    static List<String> inAnswer(Object answer) {
        return switch (answer) {
            case CreateServiceResponse created -> inSpec(created.getService().getSpec());
            case UpdateServiceResponse updated -> inSpec(updated.getService().getSpec());
            default -> List.of();
        };
    }

    private static List<String> missingVersion(Message request) {
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            if (field.getName().endsWith("_version") && !request.hasField(field)) {
                return List.of(field.getName() + " is missing; read the object, and send its meta.version");
            }
        }
        return List.of();
    }

    private static List<String> inWatch(WatchRequest request) {
        for (WatchRequest.WatchEntry entry : request.getEntriesList()) {
            for (Table<?> table : Table.ALL) {
                String given = entry.getKind();
                boolean similar = given.equalsIgnoreCase(table.kind()) || given.equalsIgnoreCase(table.kind() + "s");
                if (similar && !given.equals(table.kind())) {
                    return List.of("a kind is taken as the name of an extension; did you mean '" + table.kind() + "'?");
                }
            }
        }
        return List.of();
    }

    private static List<String> inSubscription(SubscribeLogsRequest request) {
        List<String> warnings = new ArrayList<>();
        LogSelector selector = request.getSelector();
        if (!Stream.of(selector.getServiceIdsList(), selector.getTaskIdsList(), selector.getNodeIdsList())
                .flatMap(List::stream).allMatch(ID.asMatchPredicate())) {
            warnings.add("the selector takes whole ids, not names; ListServices finds the id for a name");
        }
        if (request.getOptions().getTail() > 0) {
            warnings.add("a positive tail selects the first lines; for the last N lines, send -N-1");
        }
        return warnings;
    }

    private static List<String> inSpec(ServiceSpec spec) {
        List<String> warnings = new ArrayList<>();
        ServiceSettings.TABLE.unknown(spec).forEach(label -> warnings.add(label.text()));
        RestartPolicy restart = spec.getTask().getRestart();
        if (restart.getCondition() == RestartPolicy.RestartCondition.NONE
                && !restart.equals(RestartPolicy.getDefaultInstance())) {
            warnings.add("task.restart.condition is NONE or missing, so tasks never restart; set ANY or ON_FAILURE");
        }
        return warnings;
    }
}
