package io.osmia.simulation;

import io.osmia.model.Ownership;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.PlacementPreference;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.RestartPolicy.RestartCondition;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.SpreadOver;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateConfig.FailureAction;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Parses the {@code name=value} words that describe a service or a machine in a {@link Script}. */
final class Settings {

    private Settings() {}

    static Duration time(String text) {
        return Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
    }

    /** Sets the defaults of the command line. */
    static ServiceSpec.Builder usual(ServiceSpec.Builder spec) {
        spec.getTaskBuilder()
                .getRestartBuilder()
                .setCondition(RestartCondition.ANY)
                .setDelay(Times.of(Duration.ofSeconds(5)));
        spec.getUpdateBuilder().setParallelism(1);
        return spec;
    }

    static ServiceSpec.Builder set(ServiceSpec.Builder spec, List<String> settings) {
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            String name = parts[0];
            String value = parts.length > 1 ? parts[1] : "";
            if (!ofService(spec, name, value)
                    && !ofTask(spec.getTaskBuilder(), name, value)
                    && !ofUpdate(spec.getUpdateBuilder(), name, value)) {
                throw new IllegalArgumentException("there is no setting '" + name + "'");
            }
        }
        return spec;
    }

    private static boolean ofService(ServiceSpec.Builder spec, String name, String value) {
        switch (name) {
            case "global" -> {
                // The mode is set when the service is created.
            }
            case "completions" -> {
                long completions = Long.parseLong(value);
                spec.clearUpdate()
                        .getReplicatedJobBuilder()
                        .setTotalCompletions(completions)
                        .setMaxConcurrent(completions);
            }
            case "concurrent" -> spec.getReplicatedJobBuilder().setMaxConcurrent(Long.parseLong(value));
            case "global-job" -> spec.clearUpdate().getGlobalJobBuilder();
            case "replicas" -> spec.getReplicatedBuilder().setReplicas(Long.parseLong(value));
            case "local-volume" -> {
                ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder().clearMounts();
                Stream.of(value.split(",")).forEach(volume -> mount(container, volume));
            }
            case "image-volume" -> spec.getTaskBuilder().getContainerBuilder().putLabels(Disk.IMAGE_VOLUME, value);
            case "name" -> spec.getAnnotationsBuilder().setName(value);
            case "compose" -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.COMPOSE.key(), "true")
                    .putLabels(Ownership.STACK_LABEL, value);
            case "stack" -> spec.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, value);
            case "probed" -> ServiceSettings.READY.set(spec, value.equals("no") ? "" : "tcp://:80");
            case "former-writers" -> ServiceSettings.FORMER_WRITERS.set(spec, value);
            case "writers" -> ServiceSettings.VOLUME_WRITERS.set(spec, value);
            case "volume-policy" -> label(spec, ServiceSettings.VOLUMES.key(), value);
            case "role" ->
                spec.getTaskBuilder().getContainerBuilder().putLabels(ProbeLabels.ROLE_PREFIX + value, "tcp://:80");
            case "label" -> spec.getAnnotationsBuilder().putLabels(value, "yes");
            case "docker-socket" -> {
                spec.getAnnotationsBuilder().putLabels(ServiceSettings.DOCKER_SOCKET.key(), value);
                spec.getTaskBuilder().getContainerBuilder().clearMounts().addMountsBuilder()
                        .setSource(DockerSocket.PATH).setTarget(DockerSocket.PATH);
            }
            case "priority" -> ServiceSettings.PRIORITY.set(spec, value);
            case "strategy" -> label(spec, ServiceSettings.STRATEGY.key(), value);
            case "autoscale" -> label(spec, ServiceSettings.AUTOSCALE.key(), value);
            case "every" -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.SCHEDULE.key(), "@every " + value);
            case "schedule" -> label(spec, ServiceSettings.SCHEDULE.key(), value);
            case "overlap", "missed", "timeout", "suspended" ->
                spec.getAnnotationsBuilder().putLabels(ServiceSettings.SCHEDULE.key() + "." + name, value);
            case "depends-on", "depends-on.started", "on-node-lost", "min-running", "max-unavailable",
                    "min-start-period", "backup", "exclusive-roles" ->
                label(spec, "osmia." + name, value);
            case "canary", "promote-after", "keep-old", "deadline", "observe", "unready" ->
                label(spec, "osmia.update." + name, value);
            case "blue-green" -> label(spec, ServiceSettings.ORDER.key(), value.equals("no") ? "" : name);
            case "auto-order" -> label(spec, ServiceSettings.ORDER.key(), AutomaticOrder.AUTO);
            case "route" -> label(spec, ServiceSettings.ROUTE.key(), value);
            case "port-addresses" -> label(spec, ServiceSettings.PORT_ADDRESSES.key(), value);
            case "port" -> port(spec, PortConfig.PublishMode.HOST, value);
            case "publish" -> port(spec, PortConfig.PublishMode.INGRESS, value);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** @param volume a name or a path, which may end with {@code :ro} or {@code :external} */
    private static void mount(ContainerSpec.Builder container, String volume) {
        Mount.Builder mount = container.addMountsBuilder()
                .setType(volume.startsWith("/") ? Mount.Type.BIND : Mount.Type.VOLUME)
                .setSource(volume.replaceFirst(":.*", "")).setReadonly(volume.endsWith(":ro"))
                .setTarget(
                        volume.contains(":/") ? volume.replaceFirst(".*:", "") : "/data" + container.getMountsCount());
        if (volume.endsWith(":external")) {
            mount.setVolumeOptions(Mount.VolumeOptions.getDefaultInstance());
        }
    }

    private static void label(ServiceSpec.Builder spec, String key, String value) {
        spec.getAnnotationsBuilder().removeLabels(key);
        if (!value.isEmpty()) {
            spec.getAnnotationsBuilder().putLabels(key, value);
        }
    }

    /** @param ports a published port, which may be followed by a colon and its target */
    private static void port(ServiceSpec.Builder spec, PortConfig.PublishMode mode, String ports) {
        if (ports.isEmpty()) {
            spec.clearEndpoint();
            return;
        }
        String number = ports.replaceFirst(":.*", "");
        spec.getEndpointBuilder()
                .clearPorts()
                .addPorts(PortConfig.newBuilder()
                        .setPublishMode(mode)
                        .setTargetPort(ports.equals("0") ? 80 : Integer.parseInt(ports.replaceFirst(".*:", "")))
                        .setPublishedPort(Integer.parseInt(number)));
    }

    private static boolean ofTask(TaskSpec.Builder task, String name, String value) {
        switch (name) {
            case "image" -> task.getContainerBuilder().setImage(value);
            case "network" -> task.addNetworksBuilder().setTarget(value);
            case "only-network" -> {
                List<String> words = List.of(value.split(","));
                task.clearNetworks().addNetworksBuilder().setTarget(words.getFirst())
                        .addAllAliases(words.subList(1, words.size()));
            }
            case "volume" -> task.getContainerBuilder()
                    .addMounts(Mount.newBuilder().setType(Mount.Type.CLUSTER).setSource(value).setTarget("/data"));
            case "force" -> task.setForceUpdate(Long.parseLong(value));
            case "constraint" -> {
                task.getPlacementBuilder().clearConstraints();
                if (!value.isEmpty()) {
                    task.getPlacementBuilder().addConstraints(value);
                }
            }
            case "spread" -> task.getPlacementBuilder()
                    .addPreferences(PlacementPreference.newBuilder()
                            .setSpread(SpreadOver.newBuilder().setSpreadDescriptor(value)));
            case "platform" -> task.getPlacementBuilder().addPlatforms(platform(value));
            case "max-per-node" -> task.getPlacementBuilder().setMaxReplicas(Long.parseLong(value));
            case "restart" -> task.getRestartBuilder()
                    .setCondition(RestartCondition.valueOf(value.toUpperCase(Locale.ROOT).replace('-', '_')));
            case "restart-delay" -> task.getRestartBuilder().setDelay(Times.of(time(value)));
            case "attempts" -> task.getRestartBuilder().setMaxAttempts(Long.parseLong(value));
            case "window" -> task.getRestartBuilder().setWindow(Times.of(time(value)));
            default -> {
                return has(task.getResourcesBuilder().getReservationsBuilder(), name, value);
            }
        }
        return true;
    }

    private static boolean ofUpdate(UpdateConfig.Builder update, String name, String value) {
        switch (name) {
            case "parallelism" -> update.setParallelism(Long.parseLong(value));
            case "delay" -> update.setDelay(Times.of(time(value)));
            case "monitor" -> update.setMonitor(Times.of(time(value)));
            case "on-failure" -> update.setFailureAction(FailureAction.valueOf(value.toUpperCase(Locale.ROOT)));
            case "max-failures" -> update.setMaxFailureRatio(Float.parseFloat(value));
            case "order" -> update.setOrder(UpdateOrder.valueOf(value.toUpperCase(Locale.ROOT).replace('-', '_')));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Applies a setting to the description of a machine. */
    static NodeDescription.Builder set(NodeDescription.Builder machine, List<String> settings) {
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            if (parts[0].equals("platform")) {
                machine.setPlatform(platform(parts[1]));
            } else if (setting.equals("software=docker")) {
                machine.setEngine(Machine.STOCK);
            } else if (!has(machine.getResourcesBuilder(), parts[0], parts[1])) {
                throw new IllegalArgumentException("no machine has '" + parts[0] + "'");
            }
        }
        return machine;
    }

    private static boolean has(Resources.Builder resources, String name, String value) {
        switch (name) {
            case "cpus" -> resources.setNanoCpus(Long.parseLong(value) * 1_000_000_000L);
            case "memory" -> resources.setMemoryBytes(Long.parseLong(value.replace("g", "")) << 30);
            case "gpus" -> resources.clearGeneric()
                    .addGeneric(GenericResource.newBuilder()
                            .setDiscreteResourceSpec(DiscreteGenericResource.newBuilder()
                                    .setKind("gpu")
                                    .setValue(Long.parseLong(value))));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static Platform platform(String text) {
        String[] parts = text.split("/", 2);
        return Platform.newBuilder().setOs(parts[0]).setArchitecture(parts[1]).build();
    }
}
