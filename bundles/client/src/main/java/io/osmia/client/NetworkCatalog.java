package io.osmia.client;

import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;

/** The networks. Their specs cannot be changed. */
public final class NetworkCatalog extends Catalog<Network> {

    private final OsmiaClient client;
    private final Writes<Network, NetworkSpec> writes;

    NetworkCatalog(OsmiaClient client) {
        super(client, Catalogs::networks);
        this.client = client;
        this.writes = new Writes<>(client, Catalogs::networks, Network::getSpec);
    }

    /** Creates a network, as {@link WritableCatalog#create} does. */
    public Network create(NetworkSpec spec) {
        return writes.create(spec.getAnnotations().getName(), spec,
                () -> client.control().createNetwork(CreateNetworkRequest.newBuilder().setSpec(spec).build())
                        .getNetwork());
    }

    /** Removes a network that no service or task uses. */
    public void remove(String reference) {
        writes.remove(reference,
                id -> client.control().removeNetwork(RemoveNetworkRequest.newBuilder().setNetworkId(id).build()));
    }
}
