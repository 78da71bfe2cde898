package io.osmia.docker.api;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;

/** Adapts objects to what Docker's clients take for granted. */
final class DockerView {

    private DockerView() {}

    static Service of(Service service) {
        List<Endpoint.VirtualIP> addresses = service.getEndpoint().getVirtualIpsList();
        Service.Builder shown = service.toBuilder().setSpec(of(service.getSpec()));
        if (service.hasPreviousSpec()) {
            shown.setPreviousSpec(of(service.getPreviousSpec()));
        }
        // One address that is not in CIDR form fails Prometheus' whole discovery.
        shown.getEndpointBuilder().clearVirtualIps()
                .addAllVirtualIps(addresses.stream().filter(address -> !address.getAddr().isEmpty()).toList());
        return shown.build();
    }

    static ServiceSpec of(ServiceSpec stored) {
        ServiceSpec spec =
                stored.getAnnotations().containsLabels(ServiceSettings.OLD_NETWORKS.key()) ? withOldNetworks(stored)
                        : stored;
        return spec.getTask().hasContainer() ? DockerSocket.unmark(spec)
                : spec.toBuilder().setTask(withContainer(spec.getTask())).build();
    }

    static Task of(Task task) {
        return task.getSpec().hasContainer() ? task : task.toBuilder().setSpec(withContainer(task.getSpec())).build();
    }

    private static ServiceSpec withOldNetworks(ServiceSpec spec) {
        ServiceSpec.Builder shown = spec.toBuilder().addAllNetworks(spec.getTask().getNetworksList());
        shown.getTaskBuilder().clearNetworks();
        shown.getAnnotationsBuilder().removeLabels(ServiceSettings.OLD_NETWORKS.key());
        return shown.build();
    }

    /** The docker command crashes on a spec without a container. Its image then names the executor. */
    private static TaskSpec withContainer(TaskSpec spec) {
        ContainerSpec.Builder container = payload(spec.getGeneric().getPayload()).toBuilder();
        if (container.getImage().isEmpty()) {
            container.setImage(spec.hasGeneric() ? spec.getGeneric().getKind() : "attachment");
        }
        return spec.toBuilder().setContainer(container).build();
    }

    private static ContainerSpec payload(Any payload) {
        try {
            return payload.getTypeUrl().endsWith(ContainerSpec.getDescriptor().getFullName())
                    ? ContainerSpec.parseFrom(payload.getValue())
                    : ContainerSpec.getDefaultInstance();
        } catch (InvalidProtocolBufferException notAContainerSpec) {
            return ContainerSpec.getDefaultInstance();
        }
    }

    /** Until the allocator has seen a new network, it is shown with the driver and the subnet that it asks for. */
    static Network of(Network network) {
        Network.Builder shown = network.toBuilder();
        shown.getDriverStateBuilder().putAllOptions(network.getSpec().getDriverConfig().getOptionsMap());
        if (network.getDriverState().getName().isEmpty()) {
            shown.getDriverStateBuilder().setName(NetworkRoutes.OVERLAY);
            shown.setIpam(network.getSpec().getIpam());
        }
        return shown.build();
    }
}
