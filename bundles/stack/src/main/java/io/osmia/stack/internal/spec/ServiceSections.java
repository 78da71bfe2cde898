package io.osmia.stack.internal.spec;

import io.osmia.client.text.SecurityOptions;
import io.osmia.model.ImageReference;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Privileges;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The keys of an exported service that refer to no other object. */
final class ServiceSections {

    private ServiceSections() {}

    static Section container(ServiceSpec service) {
        ContainerSpec spec = service.getTask().getContainer();
        Driver logs = service.getTask().getLogDriver();
        Section ulimits = new Section();
        spec.getUlimitsList().forEach(limit -> ulimits.always(limit.getName(),
                new Section().always("soft", limit.getSoft()).always("hard", limit.getHard())));
        return new Section()
                .put("image", image(service))
                .put("entrypoint", spec.getCommandList())
                .put("command", spec.getArgsList())
                .put("environment", spec.getEnvList())
                .put("working_dir", spec.getDir())
                .put("user", spec.getUser())
                .put("group_add", spec.getGroupsList())
                .put("hostname", spec.getHostname())
                .putIf(spec.hasInit(), "init", spec.getInit().getValue())
                .put("tty", spec.getTty())
                .put("stdin_open", spec.getOpenStdin())
                .put("read_only", spec.getReadOnly())
                .put("stop_signal", spec.getStopSignal())
                .putIf(spec.hasStopGracePeriod(), "stop_grace_period", spec.getStopGracePeriod())
                .put("healthcheck", health(spec.getHealthcheck()))
                .putIf(service.getTask().hasLogDriver(), "logging",
                        new Section().put("driver", logs.getName()).put("options", logs.getOptionsMap()))
                .put("dns", spec.getDnsConfig().getNameserversList())
                .put("dns_search", spec.getDnsConfig().getSearchList())
                .put("dns_opt", spec.getDnsConfig().getOptionsList())
                .put("extra_hosts", spec.getHostsList().stream().flatMap(ServiceSections::hosts).toList())
                .put("cap_add", spec.getCapabilityAddList())
                .put("cap_drop", spec.getCapabilityDropList())
                .put("security_opt",
                        ServiceSettings.COMPOSE.isSet(service) ? security(spec.getPrivileges()) : List.of())
                .put("sysctls", spec.getSysctlsMap())
                .put("ulimits", ulimits)
                .put("oom_score_adj", spec.getOomScoreAdj());
    }

    /** As the deployed file had it, unless the service has got another image since. */
    private static String image(ServiceSpec service) {
        String written = service.getAnnotations().getLabelsOrDefault(Namespace.IMAGE_LABEL, "");
        String image = service.getTask().getContainer().getImage();
        return ImageReference.parse(written).isPresent()
                && (image + "@").startsWith(ContainerSpecs.image(written) + "@") ? written : image;
    }

    private static List<String> security(Privileges privileges) {
        return Stream.of("no-new-privileges", "apparmor=unconfined", "seccomp=unconfined", "label=disable")
                .filter(option -> privileges.toBuilder().mergeFrom(SecurityOptions.parse(List.of(option))).build()
                        .equals(privileges))
                .toList();
    }

    private static Stream<String> hosts(String line) {
        String[] words = line.strip().split("\\s+", -1);
        return Stream.of(words).skip(1).map(name -> name + ":" + words[0]);
    }

    private static Section health(HealthConfig health) {
        return new Section()
                .put("test", health.getTestList())
                .put("interval", health.getInterval())
                .put("timeout", health.getTimeout())
                .put("retries", health.getRetries())
                .put("start_period", health.getStartPeriod())
                .put("start_interval", health.getStartInterval());
    }

    static Section port(PortConfig port) {
        return new Section()
                .put("target", port.getTargetPort())
                .put("published", port.getPublishedPort())
                .putUnlessFirst("protocol", port.getProtocol())
                .putUnlessFirst("mode", port.getPublishMode())
                .put("name", port.getName());
    }

    static Section deploy(ServiceSpec spec) {
        TaskSpec task = spec.getTask();
        return new Section()
                .putIf(!spec.hasReplicated(), "mode", spec.getModeCase())
                .putIf(spec.hasReplicated() && !ServiceSettings.AUTOSCALE.isSet(spec), "replicas",
                        spec.getReplicated().getReplicas())
                .putIf(spec.hasReplicatedJob(), "replicas", spec.getReplicatedJob().getTotalCompletions())
                .putUnlessFirst("endpoint_mode", spec.getEndpoint().getMode())
                .put("placement", new Section()
                        .put("constraints", task.getPlacement().getConstraintsList())
                        .put("preferences", task.getPlacement().getPreferencesList().stream()
                                .map(preference -> Map.of("spread", preference.getSpread().getSpreadDescriptor()))
                                .toList())
                        .put("max_replicas_per_node", task.getPlacement().getMaxReplicas()))
                .put("resources", new Section()
                        .put("limits",
                                amounts(task.getResources().getLimits()).put("pids",
                                        task.getContainer().getPidsLimit()))
                        .put("reservations", amounts(task.getResources().getReservations())))
                .putIf(task.hasRestart(), "restart_policy", restart(task.getRestart()))
                .putIf(spec.hasUpdate(), "update_config",
                        update(spec.getUpdate()).putIf(AutomaticOrder.isOverridden(spec), "order",
                                spec.getUpdate().getOrder()))
                .putIf(spec.hasRollback(), "rollback_config", update(spec.getRollback()));
    }

    private static Section amounts(Resources amounts) {
        long bytes = amounts.getMemoryBytes();
        long mebibytes = bytes >> 20;
        return new Section()
                .putIf(amounts.getNanoCpus() != 0, "cpus",
                        BigDecimal.valueOf(amounts.getNanoCpus(), 9).stripTrailingZeros().toPlainString())
                .putIf(bytes != 0, "memory", mebibytes << 20 == bytes ? mebibytes + "M" : Long.toString(bytes))
                .put("generic_resources", amounts.getGenericList().stream()
                        .filter(GenericResource::hasDiscreteResourceSpec)
                        .map(GenericResource::getDiscreteResourceSpec)
                        .map(generic -> Map.of("discrete_resource_spec",
                                new Section().put("kind", generic.getKind()).put("value", generic.getValue()).entries))
                        .toList());
    }

    private static Section restart(RestartPolicy restart) {
        return new Section()
                .always("condition", restart.getCondition())
                .putIf(restart.hasDelay(), "delay", restart.getDelay())
                .put("max_attempts", restart.getMaxAttempts())
                .putIf(restart.hasWindow(), "window", restart.getWindow());
    }

    private static Section update(UpdateConfig update) {
        return new Section()
                .always("parallelism", update.getParallelism())
                .put("delay", update.getDelay())
                .putUnlessFirst("failure_action", update.getFailureAction())
                .put("monitor", update.getMonitor())
                .put("max_failure_ratio", update.getMaxFailureRatio())
                .putUnlessFirst("order", update.getOrder());
    }
}
