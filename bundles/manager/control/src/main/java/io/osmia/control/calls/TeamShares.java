package io.osmia.control.calls;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.control.internal.rules.AddressPools;
import io.osmia.control.internal.rules.ClusterRules;
import io.osmia.model.Ownership;
import io.osmia.model.Subnet;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ClusterLimit;
import io.osmia.settings.RouteLabels;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.TraefikLabels;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a deployer from taking the last of a resource that all teams share: its team may hold a percentage of the part that the
 * others leave. A service counts with the most that it can take without this check, by a rollback or by autoscaling.
 *
 * @param view the whole state, with the change
 */
record TeamShares(View view, Team team) {

    /** Rule 5.4.1 */
    private static final int FIRST_DYNAMIC_PORT = 30_000;
    private static final int DYNAMIC_PORTS = 2_768;
    /** Above all limits, and low enough for sums. */
    private static final long MOST_TASKS = 1L << 32;

    /** @throws RefusedException if the object has grown, and the team is above a share */
    void check(@Nullable Message former, Message written) {
        if (percent() == 100) {
            return;
        }
        StoreLimits limits = StoreLimits.ofThisProcess();
        long before = bytes(Stream.ofNullable(former));
        if (written instanceof Service service) {
            Service stored = former instanceof Service known ? known : Service.getDefaultInstance();
            ofServices(stored, service, "tasks", limits.tasks(), this::tasks);
            ofServices(stored, service, "dynamic ports", DYNAMIC_PORTS, TeamShares::dynamicPorts);
            ofServices(stored, service, "routes", ClusterLimit.ROUTES.of(ClusterRules.stored(view)),
                    TeamShares::routes);
            ofServices(stored, service, "KiB of the cluster's state", limits.bytes() >> 10,
                    spec -> bytes(Stream.of(Service.newBuilder().setSpec(spec).build())) >> 10);
            addresses(stored, service);
            before = Math.max(before, bytes(Stream.of(stored.toBuilder().setSpec(stored.getPreviousSpec()).build())));
        } else if (written instanceof Network network && former == null) {
            subnets(network);
        }
        long used = StoreMachine.used(view).bytes();
        // The update of a volume may be a drain or a removal.
        if (used > share(limits.bytes()) && bytes(Stream.of(written)) > before && !(former instanceof Volume)) {
            long own = bytes(Stream.of(Table.SERVICES, Table.NETWORKS, Table.SECRETS, Table.CONFIGS, Table.VOLUMES)
                    .<Message>flatMap(table -> view.find(table, Teams.objectsOf(team)).stream()));
            require(own >> 10, (limits.bytes() - used + own) >> 10, "KiB of the cluster's state");
        }
    }

    private long bytes(Stream<Message> objects) {
        return StoreMachine.usedBy(objects, view.count(Table.NODES)).bytes();
    }

    private void ofServices(Service former, Service written, String unit, long limit,
            ToLongFunction<ServiceSpec> amount) {
        ToLongFunction<Service> most = service -> Math.max(amount.applyAsLong(scaledUp(service.getSpec())),
                amount.applyAsLong(scaledUp(service.getPreviousSpec())));
        if (most.applyAsLong(written) > most.applyAsLong(former)) {
            compare(Table.SERVICES, unit + " (with those that rollbacks and autoscaling can bring)", limit, most,
                    other -> amount.applyAsLong(other.getSpec()));
        }
    }

    private static ServiceSpec scaledUp(ServiceSpec spec) {
        return Autoscale.of(spec)
                .map(scale -> spec.toBuilder().setReplicated(spec.getReplicated().toBuilder().setReplicas(scale.max()))
                        .build())
                .orElse(spec);
    }

    /** The finished tasks of a job stay in the store. */
    private long tasks(ServiceSpec spec) {
        long tasks = spec.hasGlobal() || spec.hasGlobalJob() ? view.count(Table.NODES)
                : spec.getReplicated().getReplicas() + spec.getReplicatedJob().getTotalCompletions();
        return tasks < 0 ? MOST_TASKS : Math.min(tasks, MOST_TASKS);
    }

    private static long dynamicPorts(ServiceSpec spec) {
        return spec.getEndpoint().getPortsList().stream()
                .filter(port -> port.getPublishMode() == PortConfig.PublishMode.INGRESS)
                .map(PortConfig::getPublishedPort)
                .filter(port -> port == 0 || (port >= FIRST_DYNAMIC_PORT && port < FIRST_DYNAMIC_PORT + DYNAMIC_PORTS))
                .count();
    }

    private static long routes(ServiceSpec spec) {
        return (long) RouteLabels.of(spec).size()
                + new TraefikLabels(spec.getAnnotations().getLabelsMap()).certificateNames().size();
    }

    /** In the ingress network and in the networks of others. */
    private void addresses(Service former, Service written) {
        Stream.concat(NetworkUse.publishes(written.getSpec()) ? NetworkUse.ingress(view).stream() : Stream.empty(),
                NetworkUse.overlays(written.getSpec()).stream()
                        .flatMap(use -> Stream.ofNullable(view.get(Table.NETWORKS, use.getTarget()))))
                .filter(network -> !owns(network))
                .forEach(network -> subnet(network).ifPresent(subnet -> ofServices(former, written,
                        "addresses of network " + network.getSpec().getAnnotations().getName(), subnet.size(),
                        spec -> addresses(spec, network))));
    }

    private long addresses(ServiceSpec spec, Network network) {
        boolean joined = NetworkUse.isIngress(network) ? NetworkUse.publishes(spec)
                : NetworkUse.named(spec).stream().anyMatch(use -> use.getTarget().equals(network.getId()));
        long atOnce = spec.getReplicatedJob().getMaxConcurrent();
        return !joined ? 0 : 1 + (atOnce > 0 ? Math.min(atOnce, tasks(spec)) : tasks(spec));
    }

    private void subnets(Network created) {
        AddressPools setting = AddressPools.of(ClusterRules.stored(view));
        List<Subnet> pools = (setting.pools().isEmpty() ? List.of("10.0.0.0/8") : setting.pools()).stream()
                .flatMap(pool -> Subnet.parse(pool).stream()).toList();
        ToLongFunction<Network> size = network -> subnet(network)
                .map(subnet -> pools.stream().anyMatch(subnet::overlaps) ? subnet.size() : 0L)
                .orElse(1L << (Integer.SIZE - setting.bits()));
        if (size.applyAsLong(created) > 0) {
            compare(Table.NETWORKS, "addresses of the cluster's pools", pools.stream().mapToLong(Subnet::size).sum(),
                    size, size);
        }
    }

    private static Optional<Subnet> subnet(Network network) {
        return Stream.of(network.getIpam(), network.getSpec().getIpam()).flatMap(ipam -> ipam.getConfigsList().stream())
                .flatMap(config -> Subnet.parse(config.getSubnet()).stream()).findFirst();
    }

    private <T extends Message> void compare(Table<T> table, String unit, long limit, ToLongFunction<T> ofOwn,
            ToLongFunction<T> ofOther) {
        Map<Boolean, List<T>> owned = view.find(table, By.ALL).stream().collect(Collectors.partitioningBy(this::owns));
        require(owned.getOrDefault(true, List.of()).stream().mapToLong(ofOwn).sum(),
                limit - owned.getOrDefault(false, List.of()).stream().mapToLong(ofOther).sum(), unit);
    }

    private boolean owns(Message object) {
        return Ownership.ownsStack(team, Ownership.stack(Ownership.annotations(object)));
    }

    private int percent() {
        return ClusterLimit.TEAM_SHARE.of(ClusterRules.stored(view));
    }

    private long share(long leftByOthers) {
        return Math.max(0, leftByOthers * percent() / 100);
    }

    private void require(long own, long leftByOthers, String unit) {
        if (own > share(leftByOthers)) {
            throw Refusal
                    .precondition("team " + team.getName() + " would use " + own + " " + unit + ", and its share is "
                            + share(leftByOthers)
                            + "; ask for less, remove something, or let an operator make the change or raise the share of "
                            + percent() + " % with " + ClusterLimit.TEAM_SHARE.command())
                    .because(RefusalCode.OVER_QUOTA, team.getName()).exception();
        }
    }
}
