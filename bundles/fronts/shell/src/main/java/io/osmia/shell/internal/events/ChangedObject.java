package io.osmia.shell.internal.events;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.client.NodeName;
import io.osmia.model.Displacement;
import io.osmia.model.TaskFacts;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.ProbeLabels;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.ScaleChange;
import io.osmia.wire.osmia.ScaleHistory;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Object;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/**
 * The changed object of an event, as it is shown.
 *
 * @param kind the kind of object; for a resource, the name of its extension
 * @param state empty for objects without a state
 */
record ChangedObject(String kind, String name, String id, Meta meta, String state) {

    static ChangedObject of(Object object, NodeNameCache nodes, Slots slots) {
        return switch (object.getObjectCase()) {
            case NODE -> {
                Node node = object.getNode();
                nodes.see(node);
                yield new ChangedObject("node", NodeName.of(node), node.getId(), node.getMeta(), state(node));
            }
            case SERVICE -> {
                Service service = object.getService();
                yield new ChangedObject("service", service.getSpec().getAnnotations().getName(), service.getId(),
                        service.getMeta(), state(service));
            }
            case TASK -> {
                Task task = object.getTask();
                String node = nodes.name(task.getNodeId());
                yield new ChangedObject("task", slots.name(task, node), task.getId(), task.getMeta(),
                        state(task, node));
            }
            case NETWORK -> {
                var network = object.getNetwork();
                yield named("network", network.getSpec().getAnnotations(), network.getId(), network.getMeta());
            }
            case CLUSTER -> {
                var cluster = object.getCluster();
                yield named("cluster", cluster.getSpec().getAnnotations(), cluster.getId(), cluster.getMeta());
            }
            case SECRET -> {
                var secret = object.getSecret();
                yield named("secret", secret.getSpec().getAnnotations(), secret.getId(), secret.getMeta());
            }
            case CONFIG -> {
                var config = object.getConfig();
                yield named("config", config.getSpec().getAnnotations(), config.getId(), config.getMeta());
            }
            case VOLUME -> {
                var volume = object.getVolume();
                yield named("volume", volume.getSpec().getAnnotations(), volume.getId(), volume.getMeta());
            }
            case EXTENSION -> {
                var extension = object.getExtension();
                yield named("extension", extension.getAnnotations(), extension.getId(), extension.getMeta());
            }
            case RESOURCE -> resource(object.getResource());
            case OBJECT_NOT_SET -> new ChangedObject("unknown", "", "", Meta.getDefaultInstance(), "");
        };
    }

    /** A scale history is shown as its service and its last change. */
    private static ChangedObject resource(Resource resource) {
        ScaleHistory history = scaleHistory(resource);
        if (history.getChangesCount() == 0) {
            return named(resource.getKind(), resource.getAnnotations(), resource.getId(), resource.getMeta());
        }
        ScaleChange last = history.getChangesList().getLast();
        return new ChangedObject(resource.getKind(), history.getServiceName(),
                resource.getId().replace(Autoscale.HISTORY + ".", ""),
                resource.getMeta(), last.getFrom() + " to " + last.getTo() + ": " + last.getReason());
    }

    private static ScaleHistory scaleHistory(Resource resource) {
        try {
            return resource.getPayload().unpackSameTypeAs(ScaleHistory.getDefaultInstance());
        } catch (InvalidProtocolBufferException otherPayload) {
            return ScaleHistory.getDefaultInstance();
        }
    }

    private static ChangedObject named(String kind, Annotations annotations, String id, Meta meta) {
        return new ChangedObject(kind, annotations.getName(), id, meta, "");
    }

    private static String state(Node node) {
        boolean active = node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
        return node.getStatus().getState()
                + (active ? "" : ", " + node.getSpec().getAvailability())
                + because(node.getStatus().getMessage());
    }

    private static String state(Service service) {
        return service.hasUpdateStatus()
                ? service.getUpdateStatus().getState() + because(service.getUpdateStatus().getMessage())
                : "";
    }

    private static String state(Task task, String node) {
        TaskState state = task.getStatus().getState();
        boolean shallEnd = !TaskFacts.isWanted(task) && state.compareTo(task.getDesiredState()) < 0;
        boolean hasPassedProbe = ProbeLabels.readiness(task.getSpec()).isPresent()
                && ConditionRules.reported(task) == TaskCondition.READY;
        return state
                + (node.isEmpty() ? "" : " on " + node)
                + (shallEnd ? ", desired " + task.getDesiredState() : "")
                + Displacement.describe(task).map(text -> ", " + text).orElse("")
                + (hasPassedProbe ? ", " + TaskCondition.READY.word() : "")
                + because(task.getStatus().getErr())
                + TaskTexts.stoppedBy(task);
    }

    private static String because(String reason) {
        return reason.isEmpty() ? "" : ": " + reason;
    }
}
