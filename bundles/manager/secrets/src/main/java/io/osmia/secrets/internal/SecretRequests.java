package io.osmia.secrets.internal;

import io.osmia.api.secrets.RequestingTask;
import io.osmia.api.secrets.SecretRequest;
import io.osmia.store.Names;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts stored objects to the records that providers see. */
final class SecretRequests {

    private SecretRequests() {}

    static SecretRequest of(SecretSpec secret, @Nullable Task task) {
        return new SecretRequest(secret.getAnnotations().getName(), secret.getDriver().getName(),
                secret.getDriver().getOptionsMap(), secret.getAnnotations().getLabelsMap(),
                Optional.ofNullable(task).map(SecretRequests::task));
    }

    private static RequestingTask task(Task task) {
        ContainerSpec container = task.getSpec().getContainer();
        return new RequestingTask(task.getId(), Names.taskName(task), task.getNodeId(), container.getImage(),
                container.getHostname(), task.getServiceId(), task.getServiceAnnotations().getName(),
                task.getServiceAnnotations().getLabelsMap(),
                task.getEndpoint().hasSpec() ? Optional.of(endpoint(task.getEndpoint().getSpec())) : Optional.empty());
    }

    private static RequestingTask.Endpoint endpoint(EndpointSpec spec) {
        return new RequestingTask.Endpoint(spec.getMode() == EndpointSpec.ResolutionMode.DNSRR,
                spec.getPortsList().stream()
                        .map(port -> new RequestingTask.PublishedPort(port.getName(), port.getProtocol().name(),
                                port.getTargetPort(), port.getPublishedPort(),
                                port.getPublishMode() == PortConfig.PublishMode.HOST))
                        .toList());
    }
}
