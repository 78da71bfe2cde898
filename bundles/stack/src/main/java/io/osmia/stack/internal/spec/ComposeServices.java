package io.osmia.stack.internal.spec;

import io.osmia.client.text.Amount;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.PredefinedNetworks;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.UnknownLabel;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ResourceRequirements;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts a service. Tasks are replaced when their spec differs in any way, so the order of lists and the presence of empty messages
 * are those of {@code docker stack deploy}.
 */
final class ComposeServices {

    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern RESTART = Pattern.compile("always|unless-stopped|on-failure(?::([0-9]{1,9}))?");

    private enum Mode {
        REPLICATED, GLOBAL, REPLICATED_JOB, GLOBAL_JOB
    }

    private final Namespace namespace;
    private final Definitions definitions;
    private final Findings findings;

    ComposeServices(Namespace namespace, Definitions definitions, Findings findings) {
        this.namespace = namespace;
        this.definitions = definitions;
        this.findings = findings;
    }

    ServiceSpec of(Value service) {
        Value deploy = service.get("deploy");
        if (service.key().contains(".")) {
            findings.unlikeCompose(service, "a dot in a name");
        }
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        TaskSpec.Builder task = spec.getTaskBuilder()
                .setContainer(new ContainerSpecs(namespace, definitions).of(service))
                .setPlacement(placement(deploy.get("placement")))
                .addAllNetworks(networks(service));
        spec.getAnnotationsBuilder().setName(namespace.scoped(service.key()))
                .putAllLabels(namespace.labels(deploy))
                .putLabels(Namespace.IMAGE_LABEL, service.get("image").text());
        resources(deploy.get("resources"), task.getResourcesBuilder());
        restart(service).ifPresent(task::setRestart);
        if (service.has("logging")) {
            task.getLogDriverBuilder().setName(service.get("logging").get("driver").text(""))
                    .putAllOptions(service.get("logging").get("options").textMap());
        }
        mode(deploy, spec);
        if (deploy.has("update_config")) {
            spec.setUpdate(update(deploy.get("update_config")));
            if (!deploy.get("update_config").has("order")) {
                AutomaticOrder.keep(spec);
            }
        }
        if (deploy.has("rollback_config")) {
            spec.setRollback(update(deploy.get("rollback_config")));
        }
        spec.getEndpointBuilder().setMode(deploy.get("endpoint_mode").oneOf(EndpointSpec.ResolutionMode.VIP));
        publish(service.get("ports"), spec);
        moveProbeLabels(deploy.get("labels"), spec);
        checkLabels(service, spec.build());
        return spec.build();
    }

    /** Probes are labels of the container, but users write them beside the other settings of the service. */
    private static void moveProbeLabels(Value labels, ServiceSpec.Builder spec) {
        ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder();
        new TreeMap<>(spec.getAnnotations().getLabelsMap()).forEach((key, value) -> {
            if (ProbeLabels.includes(key)) {
                if (!container.getLabelsOrDefault(key, value).equals(value)) {
                    throw labels.get(key).problem(key + " has different values under 'labels' and 'deploy.labels';"
                            + " remove one of them");
                }
                container.putLabels(key, value);
                spec.getAnnotationsBuilder().removeLabels(key);
            }
        });
    }

    private void checkLabels(Value service, ServiceSpec spec) {
        for (UnknownLabel label : ServiceSettings.TABLE.unknown(spec)) {
            Value at = (label.ofContainer() ? service : service.get("deploy")).get("labels").get(label.key());
            if (label.nearMiss()) {
                findings.add(at.problem(label.text()));
            } else {
                findings.warn(at, label.text());
            }
        }
    }

    private static void publish(Value list, ServiceSpec.Builder spec) {
        List<Binding> ports = list.list().stream()
                .map(port -> new Binding(port(port), port.get("host_ip").text("").isEmpty() ? List.of()
                        : List.of(port.get("host_ip").parse(PortAddresses::address))))
                .sorted(Comparator.comparing(one -> one.port().getPublishedPort()))
                .toList();
        try {
            PortAddresses.publish(spec, PortAddresses.ports(ports), ports);
        } catch (IllegalArgumentException e) {
            throw list.problem(String.valueOf(e.getMessage()));
        }
    }

    private static void mode(Value deploy, ServiceSpec.Builder spec) {
        long replicas = count(deploy.get("replicas"), 1);
        switch (deploy.get("mode").oneOf(Mode.REPLICATED)) {
            case REPLICATED -> spec.getReplicatedBuilder().setReplicas(replicas);
            case REPLICATED_JOB ->
                spec.getReplicatedJobBuilder().setMaxConcurrent(replicas).setTotalCompletions(replicas);
            case GLOBAL -> spec.getGlobalBuilder();
            case GLOBAL_JOB -> spec.getGlobalJobBuilder();
        }
        if (deploy.has("replicas") && (spec.hasGlobal() || spec.hasGlobalJob())) {
            throw deploy.get("replicas").problem("a global service has one task on each node; remove 'replicas'");
        }
    }

    private static long count(Value value, long otherwise) {
        return value.number(0, Long.MAX_VALUE, otherwise);
    }

    private static PortConfig port(Value port) {
        if (!port.has("target")) {
            throw port.problem("this port needs 'target', the port on which the tasks listen");
        }
        return PortConfig.newBuilder()
                .setName(port.get("name").text(""))
                .setTargetPort((int) port.get("target").number(1, HIGHEST_PORT, 0))
                .setPublishedPort((int) port.get("published").number(0, HIGHEST_PORT, 0))
                .setProtocol(port.get("protocol").oneOf(PortConfig.Protocol.TCP))
                .setPublishMode(port.get("mode").oneOf(PortConfig.PublishMode.INGRESS))
                .build();
    }

    private List<NetworkAttachmentConfig> networks(Value service) {
        Map<String, Value> joined = service.get("networks").map();
        if (joined.isEmpty() && ImageReference.parse(service.get("image").text()).orElseThrow().repository()
                .equals(ExecutorClaims.HOST_IMAGE)) {
            // Processes cannot join networks, so with the default network they would never get a node.
            return List.of();
        }
        return (joined.isEmpty() ? Stream.of(service.child(Definitions.DEFAULT_NETWORK, null))
                : joined.values().stream())
                .map(network -> {
                    String name = namespace.nameOf(definitions.use("networks", network.key(), network));
                    return NetworkAttachmentConfig.newBuilder()
                            .setTarget(name)
                            .addAllAliases(network.get("aliases").texts())
                            .addAllAliases(PredefinedNetworks.is(name) ? List.of() : List.of(service.key()))
                            .putAllDriverAttachmentOpts(network.get("driver_opts").textMap())
                            .build();
                })
                .sorted(Comparator.comparing(NetworkAttachmentConfig::getTarget))
                .toList();
    }

    private static Placement placement(Value placement) {
        Placement.Builder spec = Placement.newBuilder()
                .addAllConstraints(placement.get("constraints").texts())
                .setMaxReplicas(count(placement.get("max_replicas_per_node"), 0));
        placement.get("preferences").list().forEach(preference -> spec.addPreferencesBuilder().getSpreadBuilder()
                .setSpreadDescriptor(preference.get("spread").text()));
        return spec.build();
    }

    private static void resources(Value resources, ResourceRequirements.Builder spec) {
        if (resources.has("limits")) {
            spec.setLimits(amounts(resources.get("limits")));
        }
        if (resources.has("reservations")) {
            spec.setReservations(amounts(resources.get("reservations")));
        }
    }

    private static Resources amounts(Value amounts) {
        Resources.Builder spec = Resources.newBuilder()
                .setNanoCpus(amounts.get("cpus").text("").isEmpty() ? 0 : amounts.get("cpus").parse(Amount::nanoCpus))
                .setMemoryBytes(amounts.has("memory") ? amounts.get("memory").parse(Amount::bytes) : 0);
        for (Value generic : amounts.get("generic_resources").list()) {
            Value discrete = generic.get("discrete_resource_spec");
            spec.addGenericBuilder().getDiscreteResourceSpecBuilder()
                    .setKind(discrete.get("kind").text())
                    .setValue(count(discrete.get("value"), 0));
        }
        return spec.build();
    }

    private Optional<RestartPolicy> restart(Value service) {
        Value policy = service.get("deploy").get("restart_policy");
        Value plain = service.get("restart");
        if (!policy.isSet()) {
            return plain.isSet() ? plainRestart(plain) : Optional.empty();
        }
        if (plain.isSet()) {
            findings.harmless(plain, "restart beside deploy.restart_policy");
        }
        RestartPolicy.Builder spec = RestartPolicy.newBuilder()
                .setCondition(policy.get("condition").oneOf(RestartCondition.ANY))
                .setMaxAttempts(count(policy.get("max_attempts"), 0));
        ContainerSpecs.duration(policy.get("delay")).ifPresent(spec::setDelay);
        ContainerSpecs.duration(policy.get("window")).ifPresent(spec::setWindow);
        return Optional.of(spec.build());
    }

    private Optional<RestartPolicy> plainRestart(Value restart) {
        Matcher form = RESTART.matcher(restart.text());
        if (form.matches()) {
            return Optional.of(RestartPolicy.newBuilder()
                    .setCondition(restart.text().startsWith("on-failure") ? RestartCondition.ON_FAILURE
                            : RestartCondition.ANY)
                    .setMaxAttempts(form.group(1) == null ? 0 : Long.parseLong(form.group(1)))
                    .build());
        }
        if (!restart.text().matches("no|")) {
            throw restart.problem(
                    "'restart' must be one of no, always, unless-stopped, on-failure, not '" + restart.text() + "'");
        }
        findings.unlikeCompose(restart, "restart: no");
        return Optional.empty();
    }

    private static UpdateConfig update(Value config) {
        UpdateConfig.Builder spec = UpdateConfig.newBuilder()
                .setParallelism(count(config.get("parallelism"), 1))
                .setDelay(ContainerSpecs.durationOrZero(config.get("delay")))
                .setFailureAction(config.get("failure_action").oneOf(UpdateConfig.FailureAction.PAUSE))
                .setOrder(config.get("order").oneOf(UpdateConfig.UpdateOrder.STOP_FIRST));
        ContainerSpecs.duration(config.get("monitor")).filter(time -> !Times.of(time).isZero())
                .ifPresent(spec::setMonitor);
        if (config.has("max_failure_ratio")) {
            spec.setMaxFailureRatio(config.get("max_failure_ratio").parse(text -> Amount.ratio("it", text)));
        }
        return spec.build();
    }
}
