package io.osmia.client;

import io.osmia.settings.Autoscale;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.function.UnaryOperator;

/**
 * The services. In a spec that is written here, the target of a network may be its name, and a secret or config needs only its
 * name: the client fills in the ids.
 */
public final class ServiceCatalog extends Catalog<Service> {

    private final OsmiaClient client;
    private final Writes<Service, ServiceSpec> writes;

    ServiceCatalog(OsmiaClient client) {
        super(client, Catalogs::services);
        this.client = client;
        this.writes = new Writes<>(client, Catalogs::services, Service::getSpec, Autoscale::bounded);
    }

    /** Creates a service, as {@link WritableCatalog#create} does. Its tasks start later: see {@link ServiceHandle#awaitConverged}. */
    public ServiceHandle create(ServiceSpec spec) {
        CreateServiceRequest request = CreateServiceRequest.newBuilder().setSpec(withIds(spec)).build();
        return new ServiceHandle(client, writes.create(
                spec.getAnnotations().getName(),
                request.getSpec(),
                () -> client.control().createService(request).getService()));
    }

    /** Changes the spec, as {@link WritableCatalog#update} does. A change of the task's spec starts a rolling update. */
    public ServiceHandle update(String reference, UnaryOperator<ServiceSpec> change) {
        return new ServiceHandle(client, writes.update(
                reference,
                spec -> withIds(change.apply(spec)),
                (service, spec) -> client.control().updateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(service.getId())
                        .setServiceVersion(service.getMeta().getVersion())
                        .setSpec(spec)
                        .build()).getService()));
    }

    /** Removes the service. Its tasks stop later. */
    public void remove(String reference) {
        writes.remove(reference,
                id -> client.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build()));
    }

    /** The handle of an existing service; see {@link #get}. */
    public ServiceHandle handle(String reference) {
        return new ServiceHandle(client, get(reference));
    }

    private ServiceSpec withIds(ServiceSpec spec) {
        if (!spec.hasTask()) {
            return spec;
        }
        OsmiaClient latest = client.linearizable();
        ServiceSpec.Builder resolved = spec.toBuilder();
        resolved.getTaskBuilder().getNetworksBuilderList()
                .forEach(network -> network.setTarget(latest.networks().get(network.getTarget()).getId()));
        if (spec.getTask().hasContainer()) {
            ContainerSpec.Builder container = resolved.getTaskBuilder().getContainerBuilder();
            container.getSecretsBuilderList().stream().filter(secret -> secret.getSecretId().isEmpty())
                    .forEach(secret -> secret.setSecretId(latest.secrets().get(secret.getSecretName()).getId()));
            container.getConfigsBuilderList().stream().filter(config -> config.getConfigId().isEmpty())
                    .forEach(config -> config.setConfigId(latest.configs().get(config.getConfigName()).getId()));
        }
        return resolved.build();
    }
}
