package io.osmia.listener.audit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.model.ContainerTasks;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the object that a request is about. Reads only a fixed list of name and id fields, so it never sees secret
 * data.
 */
final class AuditedObject {

    private static final Set<String> PARTS =
            Set.of("spec", "team", "annotations", "start", "rollback", "remove", "rollout");

    private static final Set<String> NAMES = Set.of("name", "symbolic_name", "stack");

    /** The id of a container in its engine, of which users know the first twelve digits. */
    private static final Pattern ENGINE_ID = Pattern.compile("(\\p{XDigit}{12})\\p{XDigit}{52}");

    private AuditedObject() {}

    /** Sets name and id of the object; has to be called before the request is carried out, which may remove it. */
    static void describe(Message request, Optional<Store> store, AuditRecord.Builder record) {
        if (request instanceof EngineRequest engine) {
            record.setObjectId(engine.getNodeId()).setObject(
                    engine.getMethod() + " " + ENGINE_ID.matcher(engine.getPath()).replaceFirst("$1"));
            return;
        }
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            String name = field.getName();
            if (field.isRepeated()) {
                continue;
            }
            if (PARTS.contains(name) && request.getField(field) instanceof Message part) {
                describe(part, store, record);
            } else if (NAMES.contains(name) && record.getObject().isEmpty()) {
                record.setObject(text(request, field));
            } else if (name.endsWith("_id") && record.getObjectId().isEmpty()) {
                record.setObjectId(text(request, field));
                store.map(present -> storedName(present.view(), name, record.getObjectId()))
                        .ifPresent(record::setObject);
            }
        }
    }

    /** Method and object of each write that the leader makes for the caller, so that a search for a service finds its deployments. */
    static List<AuditRecord> writes(SubmitDeploymentRequest deployment, Optional<Store> store) {
        List<AuditRecord> records = new ArrayList<>();
        for (ServiceWrite write : deployment.getWritesList()) {
            String name = ServiceWrites.name(write);
            AuditRecord.Builder record = AuditRecord.newBuilder().setObject(name);
            record.setMethod(switch (ServiceWrites.action(write)) {
                case CREATE -> "Control.CreateService";
                case REMOVE -> "Control.RemoveService";
                case UPDATE, UNRECOGNIZED -> "Control.UpdateService";
            });
            store.ifPresent(present -> present.view().find(Table.SERVICES, By.name(name))
                    .forEach(service -> record.setObjectId(service.getId())));
            records.add(record.build());
        }
        return records;
    }

    private static String text(Message message, FieldDescriptor field) {
        return message.getField(field) instanceof String text ? text : "";
    }

    private static @Nullable String storedName(View view, String field, String id) {
        Message stored = Table.ALL.stream()
                .filter(table -> field.equals(table.kind() + "_id"))
                .findFirst()
                .<Message>map(table -> view.get(table, id))
                .orElse(null);
        return switch (stored) {
            case null -> null;
            case Node node -> node.getDescription().getHostname();
            case Task task when ContainerTasks.is(task) -> ContainerTasks.name(task);
            case Task task -> task.getServiceAnnotations().getName() + "."
                    + (task.getSlot() == 0 ? task.getNodeId() : String.valueOf(task.getSlot()));
            default -> {
                AuditRecord.Builder named = AuditRecord.newBuilder();
                describe(stored, Optional.empty(), named);
                yield named.getObject();
            }
        };
    }
}
