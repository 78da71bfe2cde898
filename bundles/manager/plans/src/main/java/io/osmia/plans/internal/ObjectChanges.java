package io.osmia.plans.internal;

import com.google.protobuf.Message;
import io.osmia.model.TaskCredentials;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The objects that the request of a plan changes, with the differences of their specs. */
final class ObjectChanges {

    private static final Set<Table<?>> SHOWN =
            Set.of(Table.SERVICES, Table.NODES, Table.NETWORKS, Table.SECRETS, Table.CONFIGS);

    private record Key(Table<?> table, String id) {}

    private final Set<Key> touched = new LinkedHashSet<>();

    void add(Change<?> change) {
        if (SHOWN.contains(change.table())) {
            touched.add(new Key(change.table(), change.id()));
        }
    }

    /**
     * In the order of the request. An update that leaves the spec as it is does not appear, and of equal new nodes only the first
     * has its fields.
     */
    List<ObjectChange> between(View before, View after, boolean viewer, boolean showsValues) {
        List<ObjectChange> changes = new ArrayList<>();
        Set<Message> addedNodes = new HashSet<>();
        for (Key key : touched) {
            Message old = before.get(key.table(), key.id());
            Message next = after.get(key.table(), key.id());
            ObjectChange.Builder change = ObjectChange.newBuilder().setKind(key.table().kind());
            if (next != null) {
                Message former = old == null ? next.getDefaultInstanceForType() : old;
                change.setAction(old == null ? ObjectChange.Action.CREATE : ObjectChange.Action.UPDATE)
                        .setName(name(next));
                if (!(old == null && next instanceof Node added) || addedNodes.add(added.getSpec())) {
                    change.addAllFields(SpecDifference.between(spec(former, viewer), spec(next, viewer),
                            showsValues && !viewer));
                }
                if (old == null || change.getFieldsCount() > 0) {
                    changes.add(change.build());
                }
            } else if (old != null) {
                changes.add(change.setAction(ObjectChange.Action.REMOVE).setName(name(old)).build());
            }
        }
        return changes;
    }

    private static Message spec(Message object, boolean viewer) {
        return viewer && object instanceof Service service && service.getSpec().hasTask()
                ? service.getSpec().toBuilder().setTask(TaskCredentials.removed(service.getSpec().getTask())).build()
                : field(object, "spec");
    }

    private static Message field(Message message, String name) {
        return (Message) message.getField(message.getDescriptorForType().findFieldByName(name));
    }

    /** The name in the object's spec; for a node without one its host name, or else its id. */
    static String name(Message object) {
        String name = ((Annotations) field(field(object, "spec"), "annotations")).getName();
        if (name.isEmpty() && object instanceof Node node) {
            return node.getDescription().getHostname().isEmpty() ? node.getId() : node.getDescription().getHostname();
        }
        return name;
    }
}
