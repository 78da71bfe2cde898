package io.osmia.simulation;

import static io.osmia.simulation.Users.constraints;
import static io.osmia.simulation.Users.image;
import static io.osmia.simulation.Users.replicas;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateConfig.FailureAction;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Applies random changes by users and random faults of machines and network. Then the faults end, and the cluster has
 * to converge. It has to converge again after one more fault, without help from users. The seed determines the whole
 * run.
 */
final class RandomRun extends SeededRun {

    private static final List<String> SERVICES = List.of("web", "db", "gentle", "everywhere");
    private static final List<String> IMAGES =
            List.of("steady-1", "steady-2", "slow", "crashing", "broken", "flaky");

    RandomRun(long seed) {
        super(seed);
    }

    @Override
    void play() {
        FaultInjector.NODES.forEach(users::join);
        users.network("back", false);
        users.network("ingress", true);
        cluster.run(Duration.ofSeconds(3));
        injector.begin();
        steps(5 + chance.below(30), 4, Duration.ofSeconds(90));
        heal();
        Outcome.await(cluster);
        injector.once();
        Outcome.await(cluster);
    }

    @Override
    void step() {
        String service = chance.of(SERVICES);
        switch (chance.below(20)) {
            case 0, 1, 2, 3 -> deploy(service);
            case 4, 5, 6 -> change(service);
            case 7 -> users.attempt(() -> users.removeService(service));
            case 8, 9, 10, 11 -> injector.node();
            case 12, 13, 14 -> injector.machine();
            case 15 -> injector.label();
            case 16 -> injector.leader();
            case 17 -> injector.clock();
            default -> injector.workload();
        }
    }

    private void deploy(String service) {
        if (users.hasRemains(service)) {
            return;
        }
        String image = chance.of(IMAGES);
        long replicas = chance.below(6);
        boolean global = service.equals("everywhere");
        cluster.history().add("%s: %d of %s", service, replicas, image);
        UnaryOperator<ServiceSpec.Builder> wanted = spec -> image(image).apply(global ? spec
                : replicas(replicas)
                        .apply(spec));
        if (users.hasService(service)) {
            users.update(service, wanted);
        } else {
            users.create(service, global, spec -> updates(service, networks(service, wanted.apply(spec))));
        }
    }

    /** Some services need addresses and a port, so that the allocator takes part in everything. */
    private static ServiceSpec.Builder networks(String service, ServiceSpec.Builder spec) {
        if (!service.equals("db")) {
            spec.getTaskBuilder().addNetworksBuilder().setTarget("back");
            spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80);
        }
        return spec;
    }

    private ServiceSpec.Builder updates(String service, ServiceSpec.Builder spec) {
        UpdateConfig.Builder config = UpdateConfig.newBuilder()
                .setParallelism(1 + chance.below(2))
                .setDelay(Times.of(chance.millis(0, 8_000)))
                .setMonitor(Times.of(Duration.ofSeconds(5)))
                .setOrder(service.equals("gentle") ? UpdateOrder.START_FIRST : UpdateOrder.STOP_FIRST)
                .setFailureAction(chance.of(
                        List.of(FailureAction.PAUSE, FailureAction.CONTINUE, FailureAction.ROLLBACK)));
        return spec.setUpdate(config).setRollback(config.clone().setFailureAction(FailureAction.PAUSE));
    }

    private void change(String service) {
        if (!users.hasService(service)) {
            return;
        }
        switch (chance.below(4)) {
            case 0 -> users.attempt(() -> users.rollBack(service));
            case 1 -> {
                String colour = oneOf("red", "blue", "green");
                cluster.history().add("%s only where it is %s", service, colour);
                users.update(service, constraints(List.of("node.labels.colour==" + colour)));
            }
            case 2 -> {
                cluster.history().add("%s anywhere", service);
                users.update(service, constraints(List.of()));
            }
            default -> {
                long replicas = chance.below(6);
                if (!service.equals("everywhere")) {
                    cluster.history().add("%s: %d", service, replicas);
                    users.update(service, replicas(replicas));
                }
            }
        }
    }

    /** Ends the faults of machines, network and images, and submits paused updates again. */
    private void heal() {
        injector.end();
        cluster.view().find(Table.SERVICES, By.ALL).forEach(service -> users.update(
                service.getId(), image("steady-last"), constraints(List.of())));
        cluster.run(chance.millis(0, 10_000));
        cluster.setClock(Duration.ofHours(chance.below(7) - 3L));
    }
}
