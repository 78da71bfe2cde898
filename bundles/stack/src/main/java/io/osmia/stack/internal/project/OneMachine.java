package io.osmia.stack.internal.project;

import io.osmia.client.engine.NodeEngines;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Pins the services that rely on Compose's single machine to one node. A file that places a service itself is left alone. */
final class OneMachine {

    private static final String ON_NODE = "node.id==";

    private final Project project;
    /** By the name of a pinned service, the line about it. */
    private final Map<String, String> pinned = new TreeMap<>();
    /** Why a service has to be pinned, by its key. */
    private final Map<String, String> reasons = new TreeMap<>();

    OneMachine(Project project) {
        this.project = project;
    }

    /** @param services as the file has them, before their mounts have added constraints */
    void select(Value services) {
        Collection<Value> free = services.filter(service -> !isPlaced(service)).map().values();
        Optional<String> watched = free.stream().filter(OneMachine::watchesEngine).findFirst()
                .map(watcher -> watcher.key() + " sees only the containers of its own machine");
        for (Value service : free) {
            watched.or(() -> reason(service)).ifPresent(reason -> reasons.put(service.key(), reason));
        }
    }

    private static boolean isPlaced(Value service) {
        Value deploy = service.get("deploy");
        return deploy.has("placement") || deploy.get("mode").text("").startsWith("global")
                || service.get("image").text("").startsWith("osmia/host");
    }

    private static boolean watchesEngine(Value service) {
        return service.get("volumes").list().stream()
                .anyMatch(mount -> DockerSocket.isSource(mount.get("source").text("")))
                && !service.get("deploy").get("labels").get(ServiceSettings.DOCKER_SOCKET.key()).text("")
                        .equals("viewer")
                && service.get("command").texts().stream()
                        .noneMatch(word -> word.matches("(?i)--providers\\.(docker\\.)?swarm.*"));
    }

    private static Optional<String> reason(Value service) {
        if (service.get("extra_hosts").texts().stream().anyMatch(host -> host.endsWith("host-gateway"))) {
            return Optional.of("it uses host-gateway");
        }
        if (service.get("network_mode").text("").equals("host")) {
            return Optional.of("it uses the network of its machine");
        }
        if (service.get("environment").has("VIRTUAL_HOST")
                || service.get("labels").map().keySet().stream().anyMatch(key -> key.matches("(traefik\\.|caddy).*"))) {
            return Optional.of("a proxy looks for it among the containers of its machine");
        }
        return Optional.empty();
    }

    Value pin(Value services) {
        if (reasons.isEmpty()) {
            return services;
        }
        Optional<String> node = node(reasons.keySet().stream().map(services::get).toList());
        return node.isEmpty() ? services
                : services
                        .changeEach(service -> reasons.containsKey(service.key()) ? pin(service, node.get()) : service);
    }

    private Optional<String> node(List<Value> services) {
        List<String> candidates = new ArrayList<>();
        for (Value service : services) {
            project.deployed(service).getTask().getPlacement().getConstraintsList().stream()
                    .filter(constraint -> constraint.startsWith(ON_NODE))
                    .forEach(constraint -> candidates.add(constraint.substring(ON_NODE.length())));
        }
        services.forEach(service -> candidates.addAll(presentNodes(service)));
        candidates.addAll(project.machines());
        project.nodes().nodes().stream()
                .filter(node -> !NodeEngines.isDown(node)
                        && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE)
                .forEach(node -> candidates.add(node.getId()));
        return candidates.stream().filter(project.cluster().nodeNames()::containsKey).findFirst();
    }

    /** Where the service runs, or else where its bind mounts are. */
    private List<String> presentNodes(Value service) {
        Value first = service.get("deploy").get("labels").get(ServiceSettings.FIRST_NODE.key());
        return project.nodesOf(service).isEmpty() && first.isSet() ? List.of(first.text()) : project.nodesOf(service);
    }

    /** The constraint, for a service that was deployed without one, in a stack without a recorded origin. */
    Optional<Addition> addition(ServiceSpec wanted, ServiceSpec deployed) {
        String name = wanted.getAnnotations().getName();
        if (!pinned.containsKey(name) || project.record().origin().isPresent() || !deployed.hasTask()
                || deployed.getTask().getPlacement().getConstraintsCount() > 0) {
            return Optional.empty();
        }
        ServiceSpec.Builder without = wanted.toBuilder();
        without.getTaskBuilder().getPlacementBuilder().clearConstraints();
        return Optional.of(new Addition(without.build(), () -> pinned.remove(name)));
    }

    Collection<String> report() {
        return pinned.values();
    }

    /** Constrains the service to the node. Only warns if its task or its data are on another node. */
    private Value pin(Value service, String node) {
        String why = project.nodeName(node) + ", since " + reasons.get(service.key());
        if (!presentNodes(service).stream().allMatch(node::equals)) {
            project.findings().warn(service, service.key() + " should run on " + why
                    + ", but it is on another node; choose one with deploy.placement.constraints");
            return service;
        }
        if (!service.get("deploy").get("placement").has("constraints")) {
            pinned.put(project.name(service), "service " + service.key() + " is pinned to " + why);
        }
        return service.byDefault("deploy/placement/constraints", service.with(List.of(service.with(ON_NODE + node))));
    }
}
