package io.osmia.shell.internal.network;

import io.grpc.StatusRuntimeException;
import io.osmia.client.text.Pairs;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.GetNetworkRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "create", description = "Create a network and print its id.", sortOptions = false, footer = {"",
    "Services that find each other by their names:",
    "  osmia network create back",
    "  osmia service create --name db --image redis --network back"})
final class NetworkCreate extends SessionCommand {

    private static final Duration ALLOCATION = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(20);

    @Parameters(paramLabel = "NAME", description = "Name, at most 63 letters, digits and any of -_.")
    private String name = "";

    @Option(names = {"-d",
        "--driver"}, paramLabel = "NAME", defaultValue = "overlay", description = "Network driver. Only overlay is supported, which spans all nodes.")
    private String driver = "overlay";

    @Option(names = "--subnet", paramLabel = "SUBNET", description = "Subnet in CIDR format, such as 10.9.0.0/24. Default: a free subnet.")
    private String subnet = "";

    @Option(names = "--gateway", paramLabel = "ADDRESS", description = "Gateway of the subnet. Default: the first address of the subnet.")
    private String gateway = "";

    @Option(names = "--ip-range", paramLabel = "SUBNET", description = "Part of the subnet from which addresses are allocated. Default: all of it.")
    private String range = "";

    @Option(names = "--internal", description = "Restrict external access to the network.")
    private boolean internal;

    @Option(names = "--attachable", description = "Standalone containers can join ('osmia network connect').")
    private boolean attachable;

    @Option(names = "--ingress", description = "Create the ingress network, which routes published ports; a cluster has only one.")
    private boolean ingress;

    @Option(names = {"-o", "--opt"}, paramLabel = "KEY[=VALUE]", description = {
        "Option of the driver. Repeatable. Such as:", "  encrypted", "  com.docker.network.driver.mtu=1400"})
    private List<String> options = new ArrayList<>();

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label. Repeatable.")
    private List<String> labels = new ArrayList<>();

    NetworkCreate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        CreateNetworkRequest request =
                CreateNetworkRequest.newBuilder().setSpec(spec()).build();
        Network network;
        try {
            network = session.control().createNetwork(request).getNetwork();
        } catch (StatusRuntimeException e) {
            throw Failure.ofCreate("network", name, e);
        }
        session.out().println(network.getId());
        awaitSubnet(network.getId());
    }

    /** Waits briefly for the allocation, so that a script's next command sees the subnet. A timeout is no error. */
    private void awaitSubnet(String id) {
        GetNetworkRequest request = GetNetworkRequest.newBuilder().setNetworkId(id).build();
        InstantSource clock = session.surroundings().clock();
        Instant end = clock.instant().plus(ALLOCATION);
        try {
            while (!session.control().getNetwork(request).getNetwork().hasIpam() && clock.instant().isBefore(end)) {
                session.surroundings().pause().accept(POLL);
            }
        } catch (StatusRuntimeException e) {
            // The network was created, so the command succeeds anyway.
        }
    }

    private NetworkSpec spec() {
        NetworkSpec.Builder spec =
                NetworkSpec.newBuilder().setInternal(internal).setAttachable(attachable).setIngress(ingress);
        spec.getAnnotationsBuilder().setName(name);
        spec.getDriverConfigBuilder().setName(driver);
        try {
            spec.getAnnotationsBuilder().putAllLabels(Pairs.parse(labels, "label"));
            // Some options of Docker have no value.
            spec.getDriverConfigBuilder().putAllOptions(Pairs.parse(
                    options.stream().map(word -> word.contains("=") ? word : word + "=").toList(), "option"));
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
        if (!subnet.isEmpty()) {
            spec.getIpamBuilder().addConfigsBuilder().setSubnet(subnet).setGateway(gateway).setRange(range);
        } else if (!gateway.isEmpty() || !range.isEmpty()) {
            throw Failure.usage("--gateway and --ip-range are parts of a subnet; give --subnet as well");
        }
        return spec.build();
    }
}
