package io.osmia.control;

import io.osmia.model.PrivateResources;
import io.osmia.model.TaskCredentials;
import io.osmia.wire.osmia.ListTaskConditionsResponse;
import io.osmia.wire.swarmkit.GetResourceResponse;
import io.osmia.wire.swarmkit.GetServiceResponse;
import io.osmia.wire.swarmkit.GetTaskResponse;
import io.osmia.wire.swarmkit.ListResourcesResponse;
import io.osmia.wire.swarmkit.ListServicesResponse;
import io.osmia.wire.swarmkit.ListTasksResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.WatchMessage;

/**
 * Removes the credentials for registries and the payloads of private resources from what a viewer reads (rule 1.7.8). Other callers need them, because an update
 * sends back the whole spec.
 */
final class ViewerRedaction {

    private ViewerRedaction() {}

    /** The response without credentials; one that can have none is returned as it is. */
    @SuppressWarnings("unchecked") // each case returns the type that it got
    static <T> T of(T response) {
        return (T) switch (response) {
            case GetServiceResponse one -> one.toBuilder().setService(service(one.getService())).build();
            case GetTaskResponse one -> one.toBuilder().setTask(task(one.getTask())).build();
            case ListServicesResponse list -> list.toBuilder()
                    .clearServices()
                    .addAllServices(list.getServicesList().stream().map(ViewerRedaction::service).toList())
                    .build();
            case ListTasksResponse list -> list.toBuilder()
                    .clearTasks()
                    .addAllTasks(list.getTasksList().stream().map(ViewerRedaction::task).toList())
                    .build();
            case ListTaskConditionsResponse list -> list.toBuilder()
                    .clearTasks()
                    .addAllTasks(list.getTasksList().stream().map(ViewerRedaction::entry).toList())
                    .build();
            case GetResourceResponse one ->
                one.toBuilder().setResource(PrivateResources.forViewers(one.getResource())).build();
            case ListResourcesResponse list -> list.toBuilder()
                    .clearResources()
                    .addAllResources(list.getResourcesList().stream().map(PrivateResources::forViewers).toList())
                    .build();
            case WatchMessage message -> message.toBuilder()
                    .clearEvents()
                    .addAllEvents(message.getEventsList().stream().map(ViewerRedaction::event).toList())
                    .build();
            default -> response;
        };
    }

    private static WatchMessage.Event event(WatchMessage.Event event) {
        WatchMessage.Event.Builder shown = event.toBuilder();
        if (event.getObject().hasService()) {
            shown.getObjectBuilder().setService(service(event.getObject().getService()));
        }
        if (event.getOldObject().hasService()) {
            shown.getOldObjectBuilder().setService(service(event.getOldObject().getService()));
        }
        if (event.getObject().hasResource()) {
            shown.getObjectBuilder().setResource(PrivateResources.forViewers(event.getObject().getResource()));
        }
        if (event.getOldObject().hasResource()) {
            shown.getOldObjectBuilder().setResource(PrivateResources.forViewers(event.getOldObject().getResource()));
        }
        if (event.getObject().hasTask()) {
            shown.getObjectBuilder().setTask(task(event.getObject().getTask()));
        }
        if (event.getOldObject().hasTask()) {
            shown.getOldObjectBuilder().setTask(task(event.getOldObject().getTask()));
        }
        return shown.build();
    }

    private static Service service(Service service) {
        Service.Builder shown = service.toBuilder();
        if (service.getSpec().hasTask()) {
            shown.getSpecBuilder().setTask(TaskCredentials.removed(service.getSpec().getTask()));
        }
        if (service.getPreviousSpec().hasTask()) {
            shown.getPreviousSpecBuilder().setTask(TaskCredentials.removed(service.getPreviousSpec().getTask()));
        }
        return shown.build();
    }

    private static ListTaskConditionsResponse.Entry entry(ListTaskConditionsResponse.Entry entry) {
        return entry.toBuilder().setTask(task(entry.getTask())).build();
    }

    private static Task task(Task task) {
        TaskSpec shown = TaskCredentials.removed(task.getSpec());
        return shown.equals(task.getSpec()) ? task : task.toBuilder().setSpec(shown).build();
    }
}
