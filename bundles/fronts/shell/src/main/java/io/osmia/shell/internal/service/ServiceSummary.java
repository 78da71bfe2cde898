package io.osmia.shell.internal.service;

import io.osmia.client.text.Amount;
import io.osmia.client.text.PortText;
import io.osmia.model.GenericResources;
import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.service.flags.PlacementFlags;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The summary of {@code service inspect} (rule 10.3.9). */
final class ServiceSummary {

    private final Summary summary = new Summary();

    private ServiceSummary() {}

    static Summary of(Service service, String replicas, Map<String, String> networkNames, Instant now) {
        ServiceSummary text = new ServiceSummary();
        text.summary
                .line("ID", service.getId())
                .line("Name", service.getSpec().getAnnotations().getName())
                .pairs("Labels", service.getSpec().getAnnotations().getLabelsMap())
                .line("Replicas", replicas);
        if (service.hasJobStatus()) {
            text.summary.line("Last Run", Age.of(service.getJobStatus().getLastExecution(), now));
        }
        if (service.hasUpdateStatus()) {
            text.update(service.getUpdateStatus(), now);
        }
        text.summary.section("Template", () -> text.template(service.getSpec().getTask()));
        text.summary.optional(
                "Endpoint Mode",
                service.getSpec().getEndpoint().getMode() == ResolutionMode.DNSRR ? "dnsrr" : "");
        text.ports(service);
        text.networks(service, networkNames);
        return text.summary;
    }

    private void update(UpdateStatus status, Instant now) {
        summary.section("Update Status", () -> {
            summary.line("State", status.getState().name());
            if (status.hasStartedAt()) {
                summary.line("Started", Age.of(status.getStartedAt(), now));
            }
            if (status.getState() == UpdateStatus.UpdateState.COMPLETED && status.hasCompletedAt()) {
                summary.line("Completed", Age.of(status.getCompletedAt(), now));
            }
            summary.optional("Message", status.getMessage());
        });
    }

    private void template(TaskSpec task) {
        if (task.hasGeneric()) {
            summary.line("Kind", task.getGeneric().getKind());
        }
        summary.section("Container", () -> container(task.getContainer()));
        summary.optional("Constraints", String.join(", ", task.getPlacement().getConstraintsList()));
        summary.optional("Preferences", task.getPlacement().getPreferencesList().stream()
                .map(PlacementFlags::text)
                .collect(Collectors.joining(", ")));
        summary.section("Resources", () -> {
            summary.section("Reservations", () -> resources(task.getResources().getReservations()));
            summary.section("Limits", () -> resources(task.getResources().getLimits()));
        });
        if (task.hasLogDriver()) {
            Driver driver = task.getLogDriver();
            summary.line("LogDriver", driver.getName()).pairs("Options", driver.getOptionsMap());
        }
    }

    private void container(ContainerSpec container) {
        summary.optional("Image", container.getImage());
        summary.optional("Command", quoted(container.getCommandList()));
        summary.optional("Args", quoted(container.getArgsList()));
        summary.optional("Env", String.join(", ", container.getEnvList()));
        summary.optional("Health Check", quoted(container.getHealthcheck().getTestList()));
        summary.section("Mounts", () -> container.getMountsList().forEach(this::mount));
        summary.section("Secrets", () -> container.getSecretsList()
                .forEach(secret -> summary.line(
                        "[FILE]",
                        secret.getSecretName() + "@" + secret.getSecretId() + ":"
                                + secret.getFile().getName())));
        summary.section("Configs", () -> container.getConfigsList()
                .forEach(config -> summary.line(
                        "[FILE]",
                        config.getConfigName() + "@" + config.getConfigId() + ":"
                                + config.getFile().getName())));
    }

    /** Joins the words, and quotes those that are empty or contain blanks or quotes. */
    private static String quoted(Iterable<String> words) {
        StringBuilder line = new StringBuilder();
        for (String word : words) {
            boolean plain = !word.isEmpty() && word.chars().allMatch(c -> c > ' ' && c != '\'' && c != '"');
            line.append(line.isEmpty() ? "" : " ")
                    .append(plain ? word : "'" + word.replace("'", "'\\''") + "'");
        }
        return line.toString();
    }

    private void mount(Mount mount) {
        summary.line(
                mount.getTarget(),
                mount.getType().name().toLowerCase(Locale.ROOT)
                        + (mount.getSource().isEmpty() ? "" : " " + mount.getSource())
                        + (mount.getReadonly() ? " readonly" : ""));
    }

    private void resources(Resources resources) {
        if (resources.getNanoCpus() != 0) {
            summary.line("CPU", Amount.cores(resources.getNanoCpus()));
        }
        if (resources.getMemoryBytes() != 0) {
            summary.line("Memory", Amount.size(resources.getMemoryBytes()));
        }
        summary.optional(
                "Generic Resources",
                GenericResources.text(resources));
    }

    private void ports(Service service) {
        summary.section("Ports", () -> {
            for (Map.Entry<String, PortConfig> range : PortText.shown(PortText.of(service))) {
                PortConfig port = range.getValue();
                summary.line(
                        range.getKey(),
                        (port.getPublishMode() == PublishMode.INGRESS ? "on every node" : "on the nodes of its tasks")
                                + (port.getName().isEmpty() ? "" : ", named " + port.getName()));
            }
        });
    }

    /** Adds the networks of the tasks, and the ingress network if the service has an address there. */
    private void networks(Service service, Map<String, String> names) {
        Set<String> ids = new LinkedHashSet<>();
        service.getSpec().getTask().getNetworksList().forEach(network -> ids.add(network.getTarget()));
        service.getEndpoint().getVirtualIpsList().forEach(virtual -> ids.add(virtual.getNetworkId()));
        summary.section("Networks", () -> {
            for (String id : ids) {
                String address = NetworkTexts.virtualAddress(id, service);
                List<String> aliases = NetworkTexts.aliases(id, service);
                summary.line(
                        names.getOrDefault(id, id),
                        (address.isEmpty() ? "no virtual address" : address)
                                + (aliases.isEmpty() ? "" : ", aliases " + String.join(", ", aliases)));
            }
        });
    }
}
