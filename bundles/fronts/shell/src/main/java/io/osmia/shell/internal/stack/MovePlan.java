package io.osmia.shell.internal.stack;

import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.VolumePolicy;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlanStep;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Says what the move of a Compose project changes, and finds out beforehand whether its services would start on their data. */
record MovePlan(ComposeProject project, StackChanges deployment) {

    private static final int SHORT_ID = 12;

    List<String> lines() {
        OsmiaClient client = project.steps().session().client();
        List<Node> nodes = client.nodes().list();
        List<String> lines = new ArrayList<>();
        String folder = project.containers().getFirst().folder();
        lines.add("the Compose project " + project.steps().name() + " becomes a stack"
                + (Path.of("").toAbsolutePath().startsWith(folder) ? ""
                        : "; it was started in another folder, " + folder));
        for (ServiceSpec spec : specs()) {
            List<ComposeContainer> containers = containers(spec);
            for (ComposeContainer container : containers) {
                String node = NodeName.of(project.node(container));
                lines.add(
                        "container " + container.name() + " on " + node + (container.runs() ? " stops" : " has stopped")
                                + project.otherImage(container).map(other -> "; the files change its image to " + other)
                                        .orElse("; its service keeps that version of " + container.imageName()));
                container.volumes().forEach(
                        (target, volume) -> lines
                                .add("  volume " + shortened(volume) + " at " + target + " stays on " + node));
            }
            String others = nodes.stream()
                    .filter(node -> containers.stream()
                            .noneMatch(own -> project.node(own).getId().equals(node.getId())))
                    .map(NodeName::of).sorted().collect(Collectors.joining(", "));
            for (PortConfig port : spec.getEndpoint().getPortsList()) {
                if (port.getPublishMode() == PortConfig.PublishMode.INGRESS) {
                    lines.add(port(spec, port, others));
                }
            }
        }
        if (project.containers().stream().anyMatch(ComposeContainer::answersOnIpv6) && client.clusters().list().stream()
                .noneMatch(cluster -> Ipv6Visitors.isOn(cluster.getSpec()))) {
            lines.add("published ports answer on IPv4 only until 'osmia cluster update --publish-ipv6'");
        }
        return lines;
    }

    private static String shortened(String name) {
        return name.replaceFirst("^([0-9a-f]{" + SHORT_ID + "})[0-9a-f]{52}$", "$1");
    }

    private static String port(ServiceSpec spec, PortConfig port, String others) {
        String addresses = PortAddresses.in(spec.getAnnotations()).of(port).stream().map(PortAddresses::text)
                .collect(Collectors.joining(", "));
        return (port.getPublishedPort() == 0 ? "a free port for " + port.getTargetPort()
                : "port " + port.getPublishedPort())
                + "/" + port.getProtocol().name().toLowerCase(Locale.ROOT) + " of " + spec.getAnnotations().getName()
                + " also opens on " + (others.isEmpty() ? "each node that joins" : others)
                + (addresses.isEmpty() ? "" : ", only at " + addresses);
    }

    private List<ServiceSpec> specs() {
        return deployment.changes().stream().map(StackChange::spec).filter(ServiceSpec::hasTask).toList();
    }

    private List<ComposeContainer> containers(ServiceSpec spec) {
        return project.of(List.of(spec.getAnnotations().getName()));
    }

    /** Fails if a service would not start, or not on the data of its containers. */
    void check() {
        specs().forEach(spec -> containers(spec).forEach(container -> checkMounts(spec, container)));
        NodeConnection session = project.steps().session();
        GetPlanResponse plan = PlanOptions.ask(session, () -> GetPlanRequest.newBuilder()
                .addAllChanges(deployment.changes().stream().map(StackChange::planned).toList()).build());
        for (ServiceSpec spec : specs()) {
            plan.getServicesList().stream().filter(service -> service.getName().equals(spec.getAnnotations().getName()))
                    .forEach(service -> checkTasks(spec, service));
        }
    }

    /** Refuses a service that lacks a mount of its container. The files may have changed since Compose read them. */
    static void checkMounts(ServiceSpec spec, ComposeContainer container) {
        ContainerSpec wanted = spec.getTask().getContainer();
        Map<String, String> sources = container.volumes();
        if (VolumePolicy.of(spec, List::of) == VolumePolicy.DISPOSABLE) {
            container.anonymousVolumes().keySet().forEach(sources::remove);
        }
        sources.putAll(container.writtenPaths());
        sources.forEach((target, source) -> {
            boolean mounted = wanted.getMountsList().stream()
                    .anyMatch(mount -> NamedVolumes.normalized("/" + mount.getTarget()).equals(target)
                            && shows(mount, source));
            boolean uploaded = NamedVolumes.isFolder(source) && wanted.getSecretsList().stream()
                    .anyMatch(secret -> (secret.getFile().getName() + "/").startsWith(target + "/"));
            if (!mounted && !uploaded) {
                throw refusal("container " + container.name() + " mounts " + source + " at " + target
                        + ", but the service that replaces it would not; deploy the same Compose files that started"
                        + " it, in " + container.folder());
            }
        });
    }

    private static boolean shows(Mount mount, String source) {
        if (NamedVolumes.isFolder(source)) {
            return NamedVolumes.normalized(mount.getSource()).equals(NamedVolumes.normalized(source));
        }
        if (NamedVolumes.isAnonymous(source)) {
            return mount.getSource().contains(source); // a template chooses it by the slot
        }
        // A volume with the option o=bind becomes a bind mount of its folder.
        return mount.getSource().equals(source) || mount.getType() == Mount.Type.BIND;
    }

    private void checkTasks(ServiceSpec spec, ServicePlan service) {
        // After a killed move nothing is left to protect, and a plan does not expect the tasks that it has begun to start.
        boolean stopsContainers =
                specs().stream().flatMap(any -> containers(any).stream()).anyMatch(ComposeContainer::runs);
        if (stopsContainers && !service.getConverges()) {
            throw refusal("service " + service.getName() + " would not start"
                    + (service.getPendingCount() == 0 ? "" : ": " + service.getPending(0).getReason())
                    + "; see 'osmia stack up --plan'");
        }
        List<String> dataNodes = containers(spec).stream().map(project::node).map(NodeName::of).toList();
        List<String> targets =
                service.getStepsList().stream().map(PlanStep::getToNode).filter(node -> !node.isEmpty()).toList();
        if (!dataNodes.isEmpty() && !targets.isEmpty() && Collections.disjoint(dataNodes, targets)
                && NamedVolumes.anyWritten(spec.getTask(), true)
                && VolumePolicy.of(spec, List::of) != VolumePolicy.DISPOSABLE) {
            throw refusal("service " + service.getName() + " would start on " + targets.getFirst()
                    + ", but its container's data is on " + dataNodes.getFirst()
                    + "; check its constraints, and 'osmia volume local'");
        }
    }

    private static Failure refusal(String text) {
        return Failure.refused(text + "; nothing was changed");
    }
}
