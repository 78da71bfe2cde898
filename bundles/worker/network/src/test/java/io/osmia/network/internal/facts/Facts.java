package io.osmia.network.internal.facts;

import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkNews;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.OverlayNetwork;
import io.osmia.wire.osmia.PublishedPort;
import java.util.List;
import java.util.function.Consumer;

/** Factories for the network facts that a leader sends to nodes. */
public final class Facts {

    public static final NetworkFact BACK = network("back", 4096, "10.0.0.0/24");
    public static final NetworkFact INGRESS = network("ingress", 4097, "10.1.0.0/16");

    private Facts() {}

    public static NetworkFact network(String id, int vni, String subnet) {
        return NetworkFact.newBuilder()
                .setKey(id)
                .setNetwork(OverlayNetwork.newBuilder()
                        .setId(id)
                        .setName(id)
                        .setVni(vni)
                        .setSubnet(subnet)
                        .setInternal(id.equals("secret"))
                        .setIngress(id.equals("ingress")))
                .build();
    }

    public static NetworkFact peer(String network, String node, String address, String machine) {
        return NetworkFact.newBuilder()
                .setKey(network + "/node/" + node)
                .setPeer(NetworkPeer.newBuilder()
                        .setNetworkId(network)
                        .setNodeId(node)
                        .setAddress(address)
                        .setMachine(machine))
                .build();
    }

    public static NetworkFact task(String network, String id, String service, String node, String address,
            boolean serving) {
        return NetworkFact.newBuilder()
                .setKey(network + "/task/" + id)
                .setEndpoint(NetworkEndpoint.newBuilder()
                        .setNetworkId(network)
                        .setTaskId(id)
                        .setServiceId(service)
                        .setNodeId(node)
                        .setAddress(address)
                        .setServing(serving))
                .build();
    }

    public static NetworkFact service(String network, String id, String virtual, String... names) {
        return NetworkFact.newBuilder()
                .setKey(network + "/service/" + id)
                .setService(NetworkService.newBuilder()
                        .setNetworkId(network)
                        .setServiceId(id)
                        .setVirtualAddress(virtual)
                        .addAllNames(List.of(names)))
                .build();
    }

    public static NetworkFact with(NetworkFact task, Consumer<NetworkEndpoint.Builder> change) {
        NetworkFact.Builder changed = task.toBuilder();
        change.accept(changed.getEndpointBuilder());
        return changed.build();
    }

    /** A service in the ingress network. */
    public static NetworkFact publishing(String service, PublishedPort.Builder... ports) {
        NetworkFact.Builder fact = service("ingress", service, "10.1.0.2").toBuilder();
        List.of(ports).forEach(fact.getServiceBuilder()::addPorts);
        return fact.build();
    }

    public static PublishedPort.Builder tcp(int published, int target) {
        return PublishedPort.newBuilder().setPublished(published).setTarget(target);
    }

    public static PublishedPort.Builder udp(int published, int target) {
        return tcp(published, target).setProtocol(PublishedPort.Protocol.UDP);
    }

    public static NetworkNews news(NetworkFact... facts) {
        return NetworkNews.newBuilder().addAllFacts(List.of(facts)).build();
    }

    /** The state of node {@code me} after one message. */
    public static NetworkState state(NetworkFact... facts) {
        NetworkState state = new NetworkState("me");
        state.learn(news(facts));
        return state;
    }
}
