package io.osmia.shell.internal.quickstart;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.progress.ServiceWait;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;

/** The service that quickstart shows. */
final class HelloService {

    static final String NAME = "hello";

    private static final int REPLICAS = 3;
    private static final Duration BOUND = Duration.ofSeconds(120);

    /** The service runs a loop that does not fail, so a short watch is enough. */
    private static final Duration STEADY = Duration.ofSeconds(1);

    private final NodeConnection session;

    HelloService(NodeConnection session) {
        this.session = session;
    }

    /** Creates the service if it is missing, and waits until it runs. Returns its id. */
    String ensure() {
        ListServicesRequest byName = ListServicesRequest.newBuilder()
                .setFilters(ListServicesRequest.Filters.newBuilder().addNames(NAME))
                .build();
        List<Service> found = session.control().listServices(byName).getServicesList();
        Service service = found.isEmpty() ? create() : found.getFirst();
        ServiceWait.run(session.client(), session.client().waitFor(service).timeout(BOUND).stableFor(STEADY),
                session.err(), false);
        return service.getId();
    }

    private Service create() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(NAME);
        spec.getReplicatedBuilder().setReplicas(REPLICAS);
        spec.getTaskBuilder()
                .setContainer(ContainerSpec.newBuilder()
                        .setImage("osmia/host")
                        .addCommand("sh")
                        .addArgs("-c")
                        .addArgs("while :; do date; sleep 5; done"))
                .getRestartBuilder()
                .setCondition(RestartPolicy.RestartCondition.ANY);
        return session.control()
                .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService();
    }
}
