package io.osmia.control.admission;

import com.google.common.primitives.UnsignedLongs;
import io.osmia.api.admission.ReviewedNetwork;
import io.osmia.api.admission.ReviewedService;
import io.osmia.api.admission.ReviewedService.Use;
import io.osmia.api.admission.ReviewedVolume;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.Workload;
import io.osmia.model.ImageReference;
import io.osmia.model.Ownership;
import io.osmia.model.RegistryAuth;
import io.osmia.model.SpecReferences;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.workload.ContainerParts;
import io.osmia.settings.workload.Workloads;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts specs to the records that policies see. */
public final class ReviewedObjects {

    private ReviewedObjects() {}

    static String team(View view, Annotations object) {
        String stack = Ownership.stack(object);
        return stack.isEmpty() ? "" : Teams.owning(view, stack).map(Team::getName).orElse("");
    }

    public static ReviewedNetwork of(View view, NetworkSpec spec) {
        Annotations named = spec.getAnnotations();
        return new ReviewedNetwork(named.getName(), named.getLabelsMap(), team(view, named),
                ContainerParts.driver(spec.getDriverConfig()),
                spec.getIpam().getConfigsList().stream().map(IPAMConfig::getSubnet).toList(), spec.getInternal(),
                spec.getAttachable(),
                NetworkUse.isIngress(Network.newBuilder().setSpec(spec).build()));
    }

    public static ReviewedVolume of(View view, VolumeSpec spec) {
        Annotations named = spec.getAnnotations();
        return new ReviewedVolume(named.getName(), named.getLabelsMap(), team(view, named),
                ContainerParts.driver(spec.getDriver()),
                spec.getGroup(), spec.getCapacityRange().getRequiredBytes());
    }

    public static ReviewedService of(View view, ServiceSpec spec) {
        return of(view, spec, spec.getModeCase().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                hostAccess(spec.getTask()));
    }

    public static ReviewedService of(View view, ServiceSpec spec, String mode, Optional<HostAccessLabels> access) {
        Annotations named = spec.getAnnotations();
        TaskSpec task = spec.getTask();
        ContainerSpec container = SpecReferences.container(task);
        Workload plain = Workloads.of(task.getGeneric().getKind(), container.toBuilder().clearPullOptions().build());
        Optional<ImageReference> image = ImageReference.parse(container.getImage());
        return new ReviewedService(named.getName(), named.getLabelsMap(), team(view, named), mode, replicas(spec),
                image.map(ImageReference::repository).orElse(container.getImage()),
                access.map(labels -> Workloads.withHostAccess(plain, labels, labels.devices())).orElse(plain),
                Workloads.resources(task.getResources(), List.of()),
                spec.getEndpoint().getPortsList().stream().map(ReviewedObjects::port).toList(),
                ContainerParts.driver(task.getLogDriver()), task.getPlacement().getConstraintsList(),
                uses(view, spec, container, image));
    }

    /** The tasks that run at once; 1 for a global service or job. */
    static long replicas(ServiceSpec spec) {
        ReplicatedJob job = spec.getReplicatedJob();
        if (spec.hasReplicatedJob()) {
            return job.getMaxConcurrent() == 0 ? job.getTotalCompletions()
                    : UnsignedLongs.min(job.getMaxConcurrent(), job.getTotalCompletions());
        }
        return spec.hasReplicated() ? spec.getReplicated().getReplicas() : 1;
    }

    private static Optional<HostAccessLabels> hostAccess(TaskSpec task) {
        try {
            return HostAccessLabels.isUsed(task) ? Optional.of(HostAccessLabels.of(task)) : Optional.empty();
        } catch (IllegalArgumentException storedByAnOlderVersion) {
            return Optional.empty(); // nodes reject its tasks
        }
    }

    private static Port port(PortConfig port) {
        return new Port(port.getName(), ContainerParts.protocol(port.getProtocol()), port.getTargetPort(),
                port.getPublishedPort());
    }

    private static List<Use> uses(View view, ServiceSpec spec, ContainerSpec container,
            Optional<ImageReference> image) {
        List<Use> uses = new ArrayList<>();
        for (NetworkAttachmentConfig config : NetworkUse.named(spec)) {
            String name = view.get(Table.NETWORKS, config.getTarget()) instanceof Network network
                    ? network.getSpec().getAnnotations().getName()
                    : config.getTarget();
            uses.add(new Use("network", name, config.getAliasesList()));
        }
        container.getSecretsList().forEach(secret -> uses.add(new Use("secret", secret.getSecretName(), List.of())));
        container.getConfigsList().forEach(config -> uses.add(new Use("config", config.getConfigName(), List.of())));
        image.map(ImageReference::domain)
                .filter(registry -> !view.find(Table.SECRETS, By.name(RegistryAuth.secretName(registry))).isEmpty())
                .filter(_ -> RegistryAuth.isAbsent(container.getPullOptions().getRegistryAuth()))
                .ifPresent(registry -> uses.add(new Use("login", registry, List.of())));
        return uses;
    }
}
