package io.osmia.importer;

import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.StoreSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Reduces a swarm to some of its stacks. */
final class StackSelection {

    private static final String LABEL = "com.docker.stack.namespace";

    private StackSelection() {}

    /** The names of the stacks that have services, sorted. */
    static List<String> names(StoreSnapshot swarm) {
        return swarm.getServicesList().stream().map(service -> stack(service.getSpec().getAnnotations()))
                .filter(name -> !name.isEmpty()).distinct().sorted().toList();
    }

    /** The objects of the stacks and those that their services use, with the nodes and settings of the swarm. */
    static StoreSnapshot of(StoreSnapshot swarm, Set<String> stacks) {
        List<Service> services =
                select(swarm.getServicesList(), service -> stacks.contains(stack(service.getSpec().getAnnotations())));
        Set<String> used = new HashSet<>();
        Set<String> mounted = new HashSet<>();
        for (Service service : services) {
            used.addAll(ImportedSpecs.references(service));
            service.getSpec().getTask().getContainer().getMountsList().stream()
                    .filter(mount -> mount.getType() == Mount.Type.CLUSTER)
                    .forEach(mount -> mounted.add(mount.getSource()));
        }
        BiPredicate<String, Annotations> belongs =
                (id, annotations) -> used.contains(id) || stacks.contains(stack(annotations));
        return StoreSnapshot.newBuilder()
                .addAllClusters(swarm.getClustersList())
                .addAllNodes(swarm.getNodesList())
                .addAllServices(services)
                .addAllNetworks(select(swarm.getNetworksList(), network -> comesFirst(network.getSpec())
                        || belongs.test(network.getId(), network.getSpec().getAnnotations())))
                .addAllSecrets(select(swarm.getSecretsList(),
                        secret -> belongs.test(secret.getId(), secret.getSpec().getAnnotations())))
                .addAllConfigs(select(swarm.getConfigsList(),
                        config -> belongs.test(config.getId(), config.getSpec().getAnnotations())))
                .addAllVolumes(select(swarm.getVolumesList(),
                        volume -> mounted.contains(volume.getSpec().getAnnotations().getName())
                                || mounted.contains("group:" + volume.getSpec().getGroup())))
                .build();
    }

    /** A network that names its subnet comes with the first stack, before the cluster gives that subnet to another one. */
    private static boolean comesFirst(NetworkSpec spec) {
        return spec.getIngress() || (spec.getDriverConfig().getName().equals("overlay") && !spec.getIpv6Enabled()
                && spec.getIpam().getConfigsCount() == 1);
    }

    private static String stack(Annotations annotations) {
        return annotations.getLabelsOrDefault(LABEL, "");
    }

    private static <T> List<T> select(List<T> objects, Predicate<T> wanted) {
        return objects.stream().filter(wanted).toList();
    }
}
