package io.osmia.control;

import com.google.protobuf.Any;
import io.osmia.model.PrivateResources;
import io.osmia.model.TaskCredentials;
import io.osmia.wire.osmia.ListRevisionsResponse;
import io.osmia.wire.osmia.ListTaskConditionsResponse;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.StackRevisions;
import io.osmia.wire.osmia.StackServiceChange;
import io.osmia.wire.swarmkit.GetResourceResponse;
import io.osmia.wire.swarmkit.GetServiceResponse;
import io.osmia.wire.swarmkit.GetTaskResponse;
import io.osmia.wire.swarmkit.ListResourcesResponse;
import io.osmia.wire.swarmkit.ListServicesResponse;
import io.osmia.wire.swarmkit.ListTasksResponse;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.WatchMessage;
import java.util.Set;

/**
 * Removes what may be a password from what a viewer or a task's socket reads (rule 1.7.8). Other callers need it, because an update sends
 * back the whole spec.
 */
enum ViewerRedaction {
    VIEWER,
    /** A task's socket, which also sees no configs, secrets and resources in a watch. */
    PROXY;

    /** The stored histories, which viewers read through their own methods. */
    private static final Set<String> WITH_SPECS = Set.of(Any.pack(ServiceSpec.getDefaultInstance()).getTypeUrl(),
            Any.pack(StackRevisions.getDefaultInstance()).getTypeUrl());

    /** A response that can have no spec is returned as it is. */
    @SuppressWarnings("unchecked") // each case returns the type that it got
    <T> T of(T response) {
        return (T) switch (response) {
            case GetServiceResponse one -> one.toBuilder().setService(service(one.getService())).build();
            case GetTaskResponse one -> one.toBuilder().setTask(task(one.getTask())).build();
            case ListServicesResponse list -> list.toBuilder()
                    .clearServices()
                    .addAllServices(list.getServicesList().stream().map(this::service).toList())
                    .build();
            case ListTasksResponse list -> list.toBuilder()
                    .clearTasks()
                    .addAllTasks(list.getTasksList().stream().map(this::task).toList())
                    .build();
            case ListTaskConditionsResponse list -> list.toBuilder()
                    .clearTasks()
                    .addAllTasks(list.getTasksList().stream().map(this::entry).toList())
                    .build();
            case ListRevisionsResponse list -> revisions(list.toBuilder());
            case StackRevisions list -> revisions(list.toBuilder());
            case GetResourceResponse one -> one.toBuilder().setResource(resource(one.getResource())).build();
            case ListResourcesResponse list -> list.toBuilder()
                    .clearResources()
                    .addAllResources(list.getResourcesList().stream().map(ViewerRedaction::resource).toList())
                    .build();
            case WatchMessage message -> message.toBuilder()
                    .clearEvents()
                    .addAllEvents(message.getEventsList().stream().filter(this::isShown).map(this::event).toList())
                    .build();
            default -> response;
        };
    }

    private ListRevisionsResponse revisions(ListRevisionsResponse.Builder list) {
        list.getRevisionsBuilderList().stream().filter(ServiceRevision.Builder::hasSpec)
                .forEach(revision -> revision.setSpec(spec(revision.getSpec())));
        return list.build();
    }

    private StackRevisions revisions(StackRevisions.Builder list) {
        list.getRevisionsBuilderList().stream().flatMap(revision -> revision.getChangesBuilderList().stream())
                .filter(StackServiceChange.Builder::hasFormer)
                .forEach(change -> change.setFormer(spec(change.getFormer())));
        return list.build();
    }

    private boolean isShown(WatchMessage.Event event) {
        return this == VIEWER || switch (event.getObject().getObjectCase()) {
            case NODE, SERVICE, TASK, NETWORK, CLUSTER -> true;
            default -> false;
        };
    }

    private WatchMessage.Event event(WatchMessage.Event event) {
        WatchMessage.Event.Builder shown = event.toBuilder().setObject(object(event.getObject()));
        return (event.hasOldObject() ? shown.setOldObject(object(event.getOldObject())) : shown).build();
    }

    private io.osmia.wire.swarmkit.Object object(io.osmia.wire.swarmkit.Object object) {
        return switch (object.getObjectCase()) {
            case SERVICE -> object.toBuilder().setService(service(object.getService())).build();
            case TASK -> object.toBuilder().setTask(task(object.getTask())).build();
            case RESOURCE -> object.toBuilder().setResource(resource(object.getResource())).build();
            default -> object;
        };
    }

    private static Resource resource(Resource resource) {
        return WITH_SPECS.contains(resource.getPayload().getTypeUrl()) ? resource.toBuilder().clearPayload().build()
                : PrivateResources.forViewers(resource);
    }

    private Service service(Service service) {
        Service.Builder shown = service.toBuilder();
        if (service.hasSpec()) {
            shown.setSpec(spec(service.getSpec()));
        }
        if (service.hasPreviousSpec()) {
            shown.setPreviousSpec(spec(service.getPreviousSpec()));
        }
        return shown.build();
    }

    private ServiceSpec spec(ServiceSpec spec) {
        return spec.hasTask() ? spec.toBuilder().setTask(spec(spec.getTask())).build() : spec;
    }

    private TaskSpec spec(TaskSpec spec) {
        return this == VIEWER ? TaskCredentials.forViewers(spec) : TaskCredentials.forProxies(spec);
    }

    private ListTaskConditionsResponse.Entry entry(ListTaskConditionsResponse.Entry entry) {
        return entry.toBuilder().setTask(task(entry.getTask())).build();
    }

    private Task task(Task task) {
        TaskSpec shown = spec(task.getSpec());
        return shown.equals(task.getSpec()) ? task : task.toBuilder().setSpec(shown).build();
    }
}
